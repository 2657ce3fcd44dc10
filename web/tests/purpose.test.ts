/** The matter that the chair's dialog proposes at an agenda item. */
import { expect, test } from 'vitest';
import type { AgendaItem, MatterOffer } from '$lib/api/types';
import { purposeOf } from '../src/features/secret_ballots/paper/purpose';

test.each([
  ['Bầu đại biểu dự hội nghị đảng bộ xã', '', [], 'delegates'],
  ['Bầu cử', 'Bầu 3 đại biểu', [], 'delegates'],
  ['Bầu đại biểu', '', ['delegates'], ''],
  ['Bầu bổ sung Phó Bí thư', '', [], 'deputy'],
  ['Bầu bí thư', '', [], 'secretary'],
  ['Bầu chi uỷ, bí thư, phó bí thư', '', [], 'committee'],
  ['Bầu chi ủy', '', ['committee'], 'secretary'],
  ['Bầu cử', '', [], 'committee'],
])('“%s” (%s) with %o refused: %s', (title, motion, refused, purpose) => {
  const decision = 'elect_committee';
  const offers = ['committee', 'secretary', 'deputy', 'delegates'].map((one) => ({
    purpose: one,
    decision,
    refused: refused.some((other) => other === one) ? 'Đã bầu.' : '',
  }));
  const item = { title, motion, decision } as AgendaItem;
  expect(purposeOf(item, offers as MatterOffer[])).toBe(purpose);
});
