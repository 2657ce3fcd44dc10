/** What the unsaved marks on the sheet of dues would change, over one month or several. */
import type { components } from '$lib/api/schema';

export type Line = components['schemas']['DuesLine'];
export type State = Line['months'][number];
/** Unsaved states, by member id and month (1 to 12). */
export type Marks = Record<string, Record<number, State> | undefined>;

export const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, n) => from + n);

export const stored = (line: Line, month: number): State => line.months[month - 1] ?? 'unpaid';
const marked = (line: Line, month: number, marks: Marks) =>
  marks[line.id]?.[month] ?? stored(line, month);

/** Those of the months that are owed or have a mark. */
export const counted = (line: Line, months: number[]) =>
  months.filter((month) => line.owed[month - 1] || stored(line, month) !== 'unpaid');

/**
 * The months that a tap on this line changes. Where some are recorded and others are not, only
 * the latter: entering a quarter must not undo the month that was paid earlier.
 */
export function tapped(line: Line, months: number[]): number[] {
  const own = counted(line, months);
  if (!own.length) return months.filter((month) => month <= line.last_month);
  const open = own.filter((month) => stored(line, month) === 'unpaid');
  return open.length ? open : own;
}

/** Undefined where those months differ, or nothing is owed and nothing marked. */
export function chosen(line: Line, months: number[], marks: Marks): State | undefined {
  const [only, ...more] = new Set(tapped(line, months).map((one) => marked(line, one, marks)));
  return more.length || (only === 'unpaid' && !counted(line, months).length) ? undefined : only;
}

export function choose(line: Line, months: number[], marks: Marks, state: State): Marks {
  const set = Object.fromEntries(tapped(line, months).map((month) => [month, state]));
  return { ...marks, [line.id]: { ...marks[line.id], ...set } };
}

/** Marks what is owed and unpaid. Somebody whose last mark is an exemption stays exempt. */
export function allPaid(lines: Line[], months: number[], marks: Marks): Marks {
  const filled = lines.map((line) => {
    const own = { ...marks[line.id] };
    let exempt = line.exempt_before;
    for (const month of range(1, 12)) {
      const state = marked(line, month, marks);
      if (state !== 'unpaid') exempt = state === 'exempt';
      else if (months.includes(month) && line.owed[month - 1])
        own[month] = exempt ? 'exempt' : 'paid';
    }
    return [line.id, own] as const;
  });
  return Object.fromEntries(filled);
}

export function changes(lines: Line[], marks: Marks) {
  return lines.flatMap((line) =>
    range(1, 12).flatMap((month) => {
      const [before, state] = [stored(line, month), marked(line, month, marks)];
      return state === before ? [] : [{ member_id: line.id, month, before, state }];
    }),
  );
}

/** Members, not months: one who lacks any owed month has not paid. */
export function tally(lines: Line[], months: number[], marks: Marks = {}) {
  const found = { paid: 0, exempt: 0, owing: 0 };
  for (const line of lines) {
    const states = months
      .filter((month) => line.owed[month - 1] || marked(line, month, marks) !== 'unpaid')
      .map((month) => marked(line, month, marks));
    if (!states.length) continue;
    if (states.every((state) => state === 'exempt')) found.exempt++;
    else found.owing++;
    if (states.includes('paid') && !states.includes('unpaid')) found.paid++;
  }
  return found;
}
