/** Points for many criteria from one judgement. */

export type Points = Record<string, number | null>;
export type Criterion = { key: string; most: number };

export const LEVELS = ['half', 'most', 'full'] as const;
export type Level = (typeof LEVELS)[number];
const SHARES: Record<Level, number> = { half: 0.5, most: 0.75, full: 1 };

/** Returns the points of the criteria that are empty or still as `earlier` filled them. */
export function fillPoints(
  criteria: readonly Criterion[],
  level: Level,
  current: Points,
  earlier: Points,
): Points {
  const open = criteria.filter(({ key }) => current[key] == null || current[key] === earlier[key]);
  return Object.fromEntries(open.map(({ key, most }) => [key, Math.round(most * SHARES[level])]));
}
