/** How pips and the ticks between them are laid out. */

/** Above this many voters pips become a solid bar. */
export const MOST_PIPS = 40;

export interface Tick {
  /** The tick stands after this many pips. */
  at: number;
  label: string;
}

/** Those without a link follow those in favour, which shows whether they could decide. */
const VOTE_ORDER = ['approve', 'hindered', 'disapprove', 'abstain', 'none', 'absent'] as const;
type Vote = (typeof VOTE_ORDER)[number];
export type VoteCounts = Record<Exclude<Vote, 'none'>, number>;

interface Run {
  kind: Vote;
  count: number;
}

/** Votes in their fixed order. The rest of the base has not voted. */
export function voteRuns(counts: VoteCounts, base: number): Run[] {
  const none = Object.values(counts).reduce((rest, count) => rest - count, base);
  const runs = VOTE_ORDER.map((kind) => ({ kind, count: { ...counts, none }[kind] }));
  return runs.filter((run) => run.count > 0);
}

/** Percent from the left, for a tick over `base` pips of equal width. */
export const tickLeft = (at: number, base: number) => (base > 0 ? (100 * at) / base : 0);
