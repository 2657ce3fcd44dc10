/** The order and folding of unread notices. */
import { expect, test } from 'vitest';
import { newestFirst } from '../src/features/accounts/notices/groups';

const notice = (id: string, group = '') => ({
  id,
  group,
  text: 'Same words',
  at: '2026-11-02T08:00:00Z',
  link: '',
  sender: '',
  read: false,
});

test('the newest comes first, and only notices with the same heading are folded', () => {
  const unread = [notice('a', 'rules'), notice('b'), notice('c', 'rules'), notice('d')];
  const ids = newestFirst(unread).map((group) => group.map(({ id }) => id));
  expect(ids).toEqual([['d'], ['c', 'a'], ['b']]);
});
