/** Names, times and addresses that the officer's pages share. */
import { clock, day } from '$lib/i18n/format';
import { cellPath } from '../desk/measures';

export const cellPage = (cell: { peer_id: string; cell_id: string }): string =>
  `/cap-tren/chi-bo/${cellPath(cell)}`;

/** An hour alone would pass for today's. */
export const hourOrDay = (when: string, now: string | Date): string =>
  day(when) === day(now) ? clock(when) : day(when);

/** The day, with its year only if that is not the current one. */
export const shortDay = (when: string): string => day(when).replace(day(new Date()).slice(5), '');

/** "Chi bộ" stands before every name; in a list of sixty it only hides the name. */
export const shortName = (name: string): string => {
  const short = name.replace(/^chi bộ\s+/i, '');
  return short.charAt(0).toUpperCase() + short.slice(1);
};
