import { expect, test } from 'vitest';
import { sharedNames } from '../src/features/notebook/roster/namesakes';

test('a name is shared only by current members, and is listed once', () => {
  const current = ['Lò Văn Hùng', 'Lò Văn Hưng', 'Lò Văn Hùng', 'Lò Thị Sen', 'Lò Văn Hùng'];
  const members = [
    ...current.map((name) => ({ name, left_at: null })),
    { name: 'Lò Thị Sen', left_at: '2026-01-05' },
  ];
  expect(sharedNames(members)).toEqual(['Lò Văn Hùng']);
});
