import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LiveSession } from '$features/session/protocol/live.svelte';

const NOW = '2026-12-03T13:00:00Z';
let sockets: QuietSocket[];
let live: LiveSession;

class QuietSocket {
  static OPEN = 1;
  readyState = 0;
  onopen?: () => void;
  onmessage?: (event: { data: string }) => void;
  constructor() {
    sockets.push(this);
  }
  close() {}
  send() {}
  receive(message: object) {
    this.onmessage!({ data: JSON.stringify(message) });
  }
}

beforeEach(async () => {
  sockets = [];
  vi.useFakeTimers({
    now: new Date('2030-01-01T00:00:00Z'),
    toFake: ['Date', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
  });
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('removeEventListener', () => {});
  vi.stubGlobal('location', new URL('http://localhost'));
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({})));
  vi.stubGlobal('WebSocket', QuietSocket);
  live = new LiveSession('s1', 'a1');
  await live.start();
});

afterEach(() => live.stop());

async function openAfter(ms: number): Promise<QuietSocket> {
  const socket = sockets[0]!;
  await vi.advanceTimersByTimeAsync(ms);
  socket.readyState = QuietSocket.OPEN;
  socket.onopen!();
  socket.receive({ kind: 'snapshot', view: { now: NOW }, headers: [] });
  return socket;
}

test("a heartbeat corrects the session's clock after the device's was set", () => {
  sockets[0]!.receive({ kind: 'beat', now: NOW });
  expect(live.now()).toBe(Date.parse(NOW));
});

test('a silent socket on a good line is replaced within 20 seconds', async () => {
  await openAfter(100);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(sockets).toHaveLength(2);
});

test.each([
  ['opened slowly', 3000, 'good'],
  ['shares a poor line with the sound', 100, 'poor'],
] as const)('a socket that %s outlasts a stall, but not a dead line', async (_, ms, line) => {
  const socket = await openAfter(ms);
  live.report({ line });
  await vi.advanceTimersByTimeAsync(30_000);
  expect(live.link).toBe('lost');
  socket.receive({ kind: 'beat', now: NOW });
  await vi.advanceTimersByTimeAsync(0);
  expect(live.link).toBe('open');
  expect(sockets).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(45_000);
  expect(sockets).toHaveLength(2);
});

test('a confirmed command is awaited until the view shows it', async () => {
  const showLogUpTo = (seq: number) => (live.view = { head: { seq } } as never);
  showLogUpTo(6);
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ seq: 7 })));
  await live.give('leave-floor');
  expect([live.awaits('leave-floor'), live.awaits('raise-hand')]).toEqual([true, false]);
  showLogUpTo(7);
  expect(live.awaits('leave-floor')).toBe(false);
});
