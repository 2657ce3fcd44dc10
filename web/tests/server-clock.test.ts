import { expect, test, vi } from 'vitest';
import { LiveSession } from '$features/session/protocol/live.svelte';

test("a heartbeat corrects the session's clock after the device's was set", async () => {
  const sockets: QuietSocket[] = [];
  class QuietSocket {
    onmessage?: (event: { data: string }) => void;
    constructor() {
      sockets.push(this);
    }
    close() {}
    send() {}
  }
  vi.stubGlobal('window', globalThis);
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('removeEventListener', () => {});
  vi.stubGlobal('location', new URL('http://localhost'));
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({})));
  vi.stubGlobal('WebSocket', QuietSocket);
  const live = new LiveSession('s1', 'a1');
  await live.start();
  vi.useFakeTimers({ now: new Date('2030-01-01T00:00:00Z') });
  const now = '2026-12-03T13:00:00Z';
  sockets[0]!.onmessage!({ data: JSON.stringify({ kind: 'beat', now }) });
  expect(live.now()).toBe(Date.parse(now));
  live.stop();
});
