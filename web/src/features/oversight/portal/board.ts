/**
 * Labels and filters of the board. The server sends tiles by urgency, and they stay in that order.
 */
import { clock, day } from '$lib/i18n/format';
import { matchesText } from '$lib/i18n/search';
import type { CellBoard, CellTile } from '$lib/api/types';

export type State = CellTile['state'] | 'overdue';

/** As the board shows it: what is due and did not begin at its hour is another thing. */
export const stateOf = (tile: CellTile): State => (tile.overdue ? 'overdue' : tile.state);

/** Lawful and unchanged, when it was last checked. */
export const isSound = (tile: CellTile): boolean =>
  !!tile.verdict?.answers.slice(0, 2).every((one) => one.tone === 'good');

/** Whether its report needs more than a glance: a tile never ticks such a one. */
export function concernOf(tile: CellTile): 'bad' | 'doubt' | '' {
  const tones = tile.verdict?.answers.map((one) => one.tone) ?? [];
  return tones.includes('bad') ? 'bad' : tones.includes('doubt') || tile.broken_off ? 'doubt' : '';
}

/** Others follow the cell, and this officer is told no more than how it stands. */
export const closed = (tile: CellTile): boolean => !tile.followed && !tile.title;

/** A cell that has reported this month counts as such, also while its next session is shown. */
export const stands = (tile: CellTile, state: State): boolean =>
  state === 'reported' && tile.has_reported ? true : stateOf(tile) === state;

export const STATES: readonly State[] = [
  'late',
  'returned',
  'in_session',
  'overdue',
  'due',
  'reported',
  'idle',
];

export const countOf = (board: CellBoard, state: State): number =>
  board.tiles.filter((tile) => stands(tile, state)).length;

export function search(tiles: readonly CellTile[], text: string): CellTile[] {
  return tiles.filter((tile) =>
    matchesText(`${tile.name} ${tile.title} ${tile.item} ${tile.number}`, text),
  );
}

/** An hour alone would pass for today's. */
export const hourOrDay = (when: string, now: string | Date): string =>
  day(when) === day(now) ? clock(when) : day(when);

/** "Chi bộ" stands before every name; in a grid of sixty it only hides the name. */
export const shortName = (name: string): string => {
  const short = name.replace(/^chi bộ\s+/i, '');
  return short.charAt(0).toUpperCase() + short.slice(1);
};
