/** The route table of a first visit. Every row here counts towards its 60 KB. */
import type { Page } from '$lib/router.svelte';

export const memberPages: readonly Page[] = [
  { path: '/', load: () => import('./frame/Start.svelte'), place: 'month' },
  { path: '/dang-nhap', load: () => import('./sign-in/SignIn.svelte'), open: true },
  { path: '/phien/:id/vao', load: () => import('./member/DeviceTest.svelte') },
  { path: '/phien/:id/phong', load: () => import('./member/Room.svelte') },
];
