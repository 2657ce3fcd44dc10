/** The route table of a first visit. Every row here counts towards its 60 KB. */
import { router, type Page } from '$lib/browser/router.svelte';
import { loadSoundAhead } from '$features/meeting/room/ahead';

export const pages: readonly Page[] = [
  { path: '/', load: () => import('./frame/Start.svelte'), place: 'month' },
  {
    path: '/dang-nhap',
    load: () => import('$features/accounts/identity/SignIn.svelte'),
    open: true,
  },
  {
    path: '/phien/:id/vao',
    load: () => import('$features/meeting/room/DeviceTest.svelte'),
    ahead() {
      // Only the link to a session in one room has a query, and that session has no sound.
      if (!router.search) void loadSoundAhead();
    },
  },
  { path: '/phien/:id/phong', load: () => import('$features/meeting/room/Room.svelte') },
];

/** Both route tables; most visits never fetch the second. The first match is shown. */
export const allPages = async (): Promise<readonly Page[]> => [
  ...pages,
  ...(await import('./later-pages')).laterPages,
];
