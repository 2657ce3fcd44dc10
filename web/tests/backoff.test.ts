import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LiveSession } from '$features/session/protocol/live.svelte';
import { BoardFeed } from '../src/features/oversight/portal/feed.svelte';
import { feed } from '../src/features/recordings/transcription/feed.svelte';

let opened = 0;
let lifetimeMs = 0;

/** Opens, delivers one message and closes with an error. */
class FailingSocket {
  static OPEN = 1;
  onopen?: () => void;
  onmessage?: (event: { data: string }) => void;
  onclose?: (event: { code: number }) => void;

  constructor() {
    opened++;
    setTimeout(() => {
      this.onopen?.();
      this.onmessage?.({ data: '{"kind":"snapshot","view":{},"headers":[],"lines":[]}' });
    });
    setTimeout(() => this.onclose?.({ code: 1011 }), lifetimeMs);
  }

  send() {}
  close() {}
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'performance'] });
  vi.spyOn(Math, 'random').mockReturnValue(0.5);
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('location', new URL('http://localhost'));
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({})));
  vi.stubGlobal('WebSocket', FailingSocket);
  [opened, lifetimeMs] = [0, 10];
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test.each<[string, () => unknown]>([
  ['session', () => new LiveSession('s1', 'a1').start()],
  ['board', () => new BoardFeed().start()],
  ['captions', () => feed.follow('s1')],
])('the socket of the %s backs off until a connection lasts', async (_, start) => {
  await start();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(opened).toBe(11);

  [opened, lifetimeMs] = [0, 6000];
  await vi.advanceTimersByTimeAsync(10_000); // opens after 3.4 s, and again 0.3 s after its end
  expect(opened).toBe(2);
});
