/** Loads an officer's pages. Each import lists its styles, which members need not download. */
export const officerPages = {
  overview: () => import('./monthly_summaries/Overview.svelte'),
  period: () => import('./desk/Period.svelte'),
  cells: () => import('./register/Cells.svelte'),
  cell: () => import('./desk/Cell.svelte'),
  hall: () => import('./enrolment/HallPage.svelte'),
  firstMonth: () => import('./first_month/FirstMonth.svelte'),
  inbox: () => import('./inbox/Inbox.svelte'),
  behind: () => import('./monthly_summaries/Behind.svelte'),
  draft: () => import('./monthly_summaries/Draft.svelte'),
  dossier: () => import('./dossier/Dossier.svelte'),
};
