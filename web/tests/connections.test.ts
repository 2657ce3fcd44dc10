import { expect, test, vi } from 'vitest';

let stopped = 0;
vi.mock('../src/features/session/protocol/live.svelte', () => ({
  LiveSession: class {
    start = () => Promise.resolve();
    stop = () => void stopped++;
  },
}));
vi.stubGlobal('window', globalThis);

const { acquireSession } = await import('../src/features/session/protocol/connections.svelte');

test('a page that leaves twice does not take the connection from the next one', () => {
  vi.useFakeTimers();
  const check = acquireSession('s1', 'sen');
  const room = acquireSession('s1', 'sen');
  check.leave();
  check.leave();
  vi.advanceTimersByTime(60_000);
  expect(stopped).toBe(0);
  room.leave();
  vi.advanceTimersByTime(60_000);
  expect(stopped).toBe(1);
});
