/** A year of dues, and a score that starts from the last session's. */
import type { components } from '../src/lib/api/schema.ts';
import { members } from './convene.ts';
import { scoringView } from './course.ts';

type S = components['schemas'];

export const duesYear = (): S['DuesYear'] => ({
  year: 2026,
  this_year: 2026,
  this_month: 12,
  members: members().map(({ id, name }, n) => {
    const months = Array.from({ length: 12 }, (_, at) => at + 1);
    const [joined, paidUntil] = [n === 6 ? 5 : 1, n === 3 ? 10 : n % 5 === 2 ? 11 : 12];
    return {
      id,
      name,
      months: months.map((month) =>
        n === 4 ? 'exempt' : month >= joined && month <= paidUntil ? 'paid' : 'unpaid',
      ),
      owed: months.map((month) => month >= joined),
      last_month: 12,
      exempt_before: n === 4,
    };
  }),
});

export const duesReading = (): S['DuesReading'] => ({
  sentence: 'Đảng phí tháng 12/2026: 16/21 đồng chí đã đóng, 1 đồng chí được miễn.',
});

export const preparedScore = (): S['PreparedScore'] => ({
  title: 'Sinh hoạt thường kỳ tháng 12',
  source: 'last_session',
  ended: false,
  revision: 'r1',
  lines: scoringView().work.sheet.map(({ key, label, most }) => ({
    key,
    label,
    most,
    how: key.includes('.') ? 'judged' : /papers|tasks/.test(key) ? 'measured_if_any' : 'measured',
    points: key.includes('.') ? most - Math.floor(most / 10) : null,
  })),
});
