/** The addresses between a cell's page and the committee's page on which a member confirms. */

const SESSION = 'buoi';
/** A browser sends a fragment to no server, so the cell's gets the same request without it. */
export const ANSWERED = '#da-tra-loi';

export const toCommittee = (url: string, session: string) =>
  `${url}?${SESSION}=${encodeURIComponent(session)}`;

/** The session that `toCommittee` named, or ''. */
export const sessionIn = (search: string) => new URLSearchParams(search).get(SESSION) ?? '';

/** It never tells a confirmation from a dispute. */
export const backToCell = (url: string, session: string, answered: boolean) =>
  `${url}/phien/${encodeURIComponent(session)}${answered ? ANSWERED : ''}`;
