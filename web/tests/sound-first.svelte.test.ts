// @vitest-environment happy-dom
/** What a slow line loads first, what it shows meanwhile, and how long it may take to connect. */
import type { Room } from 'livekit-client';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { afterSound } from '../src/features/meeting/room/sound-first.svelte';
import { MediaCode } from '../src/lib/media/code.svelte';
import { connect } from '../src/lib/media/connect';
import type { Link } from '../src/lib/media/machine';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function pass(ms: number) {
  flushSync();
  await vi.advanceTimersByTimeAsync(ms);
}

test('a slow download tells the share of bytes that has arrived, and is made once', async () => {
  let body!: ReadableStreamDefaultController<Uint8Array>;
  const stream = new ReadableStream<Uint8Array>({ start: (given) => void (body = given) });
  const fetch = vi.fn(() => Promise.resolve({ body: stream }));
  vi.stubGlobal('fetch', fetch);
  const code = new MediaCode([{ url: '/assets/library.js', bytes: 1000 }]);
  const shown: (number | null)[] = [];
  void code.download();
  for (const bytes of [100, 150, 500]) {
    body.enqueue(new Uint8Array(bytes));
    await pass(2000);
    shown.push(code.percent);
  }
  body.close();
  await code.download();
  expect([...shown, code.percent]).toEqual([null, 25, 75, null]);
  expect(fetch).toHaveBeenCalledOnce();
});

test('a failed download leaves the file to the import', async () => {
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('offline')));
  const code = new MediaCode([{ url: '/assets/library.js', bytes: 1000 }]);
  await expect(code.download()).resolves.toBeUndefined();
});

function openRoom() {
  const room = $state({ media: null as { state: Link } | null, stage: false });
  $effect.root(() => void afterSound(() => room.media, false).then(() => (room.stage = true)));
  return room;
}

test.each([
  { codeMs: 300, whileJoining: true },
  { codeMs: 20_000, whileJoining: false },
])('after media code of $codeMs ms, the stage loads while joining: $whileJoining', async (line) => {
  const room = openRoom();
  await pass(line.codeMs);
  expect(room.stage).toBe(false);
  room.media = { state: 'joining' };
  await pass(8000);
  expect(room.stage).toBe(line.whileJoining);
  room.media.state = 'lost';
  await pass(0);
  expect(room.stage).toBe(true);
});

test('the stage loads even if the media code never arrives', async () => {
  const room = openRoom();
  await pass(45_000);
  expect(room.stage).toBe(true);
});

test.each([
  { tripMs: 50, least: 6000, most: 7000 },
  { tripMs: 1400, least: 10_000, most: 15_000 },
  { tripMs: 15_000, least: 15_000, most: 20_000 },
])('after a request of $tripMs ms the socket gets $least ms or more', async (line) => {
  let timeout = 0;
  const room = {
    on() {},
    connect(_url: string, _token: string, options: { websocketTimeout: number }) {
      timeout = options.websocketTimeout;
    },
  };
  const token = async () => {
    await vi.advanceTimersByTimeAsync(line.tripMs);
    return { url: '', token: '', ice_servers: [] };
  };
  await connect(room as unknown as Room, token, 0, () => true, vi.fn());
  expect(timeout).toBeGreaterThanOrEqual(line.least);
  expect(timeout).toBeLessThanOrEqual(line.most);
});
