import { expect, test } from 'vitest';
import { eraseOldChoices } from '../src/features/session/protocol/old-choices';
import * as storage from '../src/features/session/protocol/storage';

const daysAgo = (days: number) => Date.now() - days * 24 * 3_600_000;

test('open choices of every account are erased after six weeks, and nothing else', async () => {
  const stored = [
    ['receipts', { id: 'old', account: 'sen', choice: 'approve', kept: daysAgo(43) }],
    ['receipts', { id: 'old too', account: 'loi', choice: 'oppose', kept: daysAgo(400) }],
    ['receipts', { id: 'recent', account: 'sen', choice: 'approve', kept: daysAgo(41) }],
    ['receipts', { id: 'secret', account: 'sen', choice: 'secret', kept: daysAgo(400) }],
    ['outbox', { id: 'ballot', name: 'cast-ballot', kept: daysAgo(43) }],
    ['outbox', { id: 'note', name: 'note', kept: daysAgo(43) }],
    ['outbox', { id: 'waiting ballot', name: 'cast-ballot', kept: daysAgo(0) }],
  ] as const;
  for (const [store, value] of stored) await storage.write(store, value.id, value);
  await eraseOldChoices();
  const left = async (store: 'receipts' | 'outbox') =>
    (await storage.readAll<{ id: string }>(store)).map(({ id }) => id);
  expect(await left('receipts')).toEqual(['recent', 'secret']);
  expect(await left('outbox')).toEqual(['note', 'waiting ballot']);
});
