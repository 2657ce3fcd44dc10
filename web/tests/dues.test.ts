import { expect, test } from 'vitest';
import {
  allPaid,
  changes,
  choose,
  chosen,
  range,
  tally,
} from '../src/features/notebook/dues/sheet';
import type { Line } from '../src/features/notebook/dues/sheet';

/** One letter for each month: paid, exempt, unpaid, or `-` for not owed. */
const line = (id: string, year: string, more: Partial<Line> = {}): Line => ({
  id,
  name: id,
  months: [...year].map((one) => (one === 'p' ? 'paid' : one === 'e' ? 'exempt' : 'unpaid')),
  owed: [...year].map((one) => one !== '-'),
  last_month: 12,
  exempt_before: false,
  ...more,
});
const QUARTER = range(10, 12);
const said = (found: ReturnType<typeof changes>) =>
  found.map(({ member_id, month, state }) => `${member_id} ${month} ${state}`);

test('marking all keeps exemptions and spares months that are not owed', () => {
  const lines = [
    line('a', 'pppppppppppu'),
    line('old', 'eeeeeeeeeeeu'),
    line('new', '-----------u'),
    line('gone', 'pppppp------', { last_month: 7 }),
  ];
  const marks = allPaid(lines, QUARTER, {});
  expect(said(changes(lines, marks))).toEqual(['a 12 paid', 'old 12 exempt', 'new 12 paid']);
  expect(tally(lines, QUARTER, marks)).toEqual({ paid: 2, owing: 2, exempt: 1 });
});

test('an exception for a quarter does not undo the month that was paid before', () => {
  const one = line('a', 'ppppppppppuu');
  const marks = choose(one, QUARTER, allPaid([one], QUARTER, {}), 'unpaid');
  expect(changes([one], marks)).toEqual([]);
  expect(chosen(one, QUARTER, marks)).toBe('unpaid');
  expect(said(changes([one], choose(one, [10], {}, 'unpaid')))).toEqual(['a 10 unpaid']);
});
