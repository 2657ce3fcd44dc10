/** The route table, joined from routes/pages.ts and routes/leaders.ts. The first match is shown. */
import type { Page } from '$lib/router.svelte';
import { memberPages } from './routes/pages';

export const pages: readonly Page[] = memberPages;
/** The table of leaders' pages is fetched by leaders only: most visits never need it. */
export const allPages = async (): Promise<readonly Page[]> => [
  ...memberPages,
  ...(await import('./routes/leaders')).leaderPages,
];
