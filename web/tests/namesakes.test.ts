import { expect, test } from 'vitest';
import { sharedNames } from '../src/features/notebook/roster/namesakes';
import { nameAmong } from '../src/lib/i18n/namesakes';

test('a name is shared only by current members, and is listed once', () => {
  const current = ['Lò Văn Hùng', 'Lò Văn Hưng', 'Lò Văn Hùng', 'Lò Thị Sen', 'Lò Văn Hùng'];
  const members = [
    ...current.map((name) => ({ name, left_at: null })),
    { name: 'Lò Thị Sen', left_at: '2026-01-05' },
  ];
  expect(sharedNames(members)).toEqual(['Lò Văn Hùng']);
});

test('namesakes carry the end of their number', () => {
  const people = [
    { id: 'a', name: 'Lò Văn Em', phone: '0900000141' },
    { id: 'b', name: 'Lò Văn Em', phone: '0900000142' },
    { id: 'c', name: 'Lò Thị Sen', phone: '0900000143' },
  ];
  const names = people.map((person) => nameAmong(person, people));
  expect(names).toEqual(['Lò Văn Em (0141)', 'Lò Văn Em (0142)', 'Lò Thị Sen']);
});
