/** The route table of a first visit. Every row here counts towards its 60 KB. */
import type { Page } from '$lib/browser/router.svelte';

export const pages: readonly Page[] = [
  { path: '/', load: () => import('./frame/Start.svelte'), place: 'month' },
  {
    path: '/dang-nhap',
    load: () => import('$features/accounts/identity/SignIn.svelte'),
    open: true,
  },
  { path: '/phien/:id/vao', load: () => import('$features/meeting/room/DeviceTest.svelte') },
  { path: '/phien/:id/phong', load: () => import('$features/meeting/room/Room.svelte') },
];

/** Both route tables; most visits never fetch the second. The first match is shown. */
export const allPages = async (): Promise<readonly Page[]> => [
  ...pages,
  ...(await import('./later-pages')).laterPages,
];
