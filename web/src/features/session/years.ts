import { day } from '$lib/i18n/format';

/** The rows of each year in Vietnam's time, in the order in which they come. */
export function byYear<T>(rows: readonly T[], at: (row: T) => string): [string, T[]][] {
  const years = new Map<string, T[]>();
  for (const row of rows) {
    const year = day(at(row)).slice(-4);
    years.set(year, [...(years.get(year) ?? []), row]);
  }
  return [...years];
}
