import { expect, test } from 'vitest';
import { namesByState } from '../src/features/notebook/notices/readers';

test('each recipient is named once, however many files are unopened', () => {
  const at = '2026-12-03T12:00:00Z';
  const recipients = ['Minh', 'Sen', 'Sen'].map((name, i) => ({ name, read_at: i ? at : null }));
  expect(namesByState(recipients, [{ unopened: [0, 1] }, { unopened: [0] }])).toEqual({
    unread: ['Minh'],
    partly: ['Sen'],
    read: ['Sen'],
  });
});
