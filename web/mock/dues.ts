/** A year of dues. */
import type { components } from '../src/lib/api/schema.ts';
import { members } from './convene.ts';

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
