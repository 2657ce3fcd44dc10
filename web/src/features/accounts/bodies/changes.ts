/** What an administrator can do to a body; mirrors the server, so that no choice is refused. */
import type { CellOfBody, ManagedBody } from '$lib/api/types';
import { existing, subtree } from './tree';
import { day } from '$lib/i18n/format';
import { parseDate } from '$lib/ui/date-input';

type Level = ManagedBody['level'];
export type Kind = 'merge' | 'split' | 'move' | 'end' | 'delete';
export interface Decision {
  day: string;
  document: string;
}

export const LEVELS: readonly Level[] = ['province', 'commune', 'base'];
/** A list of this many or fewer needs no search field. */
export const SHORT = 12;

export const levelsBelow = (level: Level): Level[] => LEVELS.slice(LEVELS.indexOf(level) + 1);
export const addressOf = (id: string): string => `/quan-tri/cap-uy/${id}`;
export const keyOf = (cell: CellOfBody): string => `${cell.peer_id}/${cell.cell_id}`;
export const decidedToday = (): Decision => ({
  day: parseDate(day(new Date()), false),
  document: '',
});

export const cellsWithKeys = (cells: CellOfBody[], keys: ReadonlySet<string>) =>
  cells.filter((one) => keys.has(keyOf(one))).map(({ peer_id, cell_id }) => ({ peer_id, cell_id }));

/** The cells in a body and in all below it. */
export function cellsWithin(all: ManagedBody[], id: string): number {
  const within = subtree(all, id);
  return all.reduce((sum, one) => sum + (within.has(one.id) ? one.cells : 0), 0);
}

/** The bodies that can take this one over, or become its parent. */
export const targetsOf = (all: ManagedBody[], body: ManagedBody, kind: Kind): ManagedBody[] =>
  existing(all).filter(({ id, level }) =>
    kind === 'merge'
      ? level === body.level && id !== body.id
      : levelsBelow(level).includes(body.level) && id !== body.parent_id,
  );

export function kindsFor(all: ManagedBody[], body: ManagedBody): Kind[] {
  const empty = !body.cells && subtree(existing(all), body.id).size === 1;
  const possible: Record<Kind, boolean> = {
    merge: targetsOf(all, body, 'merge').length > 0,
    split: !empty,
    move: targetsOf(all, body, 'move').length > 0,
    end: empty,
    delete: empty,
  };
  return body.parent_id ? (Object.keys(possible) as Kind[]).filter((one) => possible[one]) : [];
}
