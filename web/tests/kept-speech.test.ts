/** Kept speech between the device's storage and the server: sending, resuming and erasing. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openSessions } from '$features/session/protocol/open-sessions';
import { keptSpeech } from '$features/recordings/late-speech/kept.svelte';
import { blockAt, RATE } from '$features/recordings/late-speech/pcm';
import { spansOf } from '$features/recordings/late-speech/plan';
import { speechSessions } from '$features/recordings/late-speech/sessions.svelte';
import { merge, subtract, total } from '$features/recordings/late-speech/spans';
import { SpeechStore } from '$features/recordings/late-speech/store';
import { makeKey, saveKey } from '$features/session/protocol/keys';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { settle } from './server';

const HOLE = { start: 2000, end: 14_000 };
const disk = new Map<string, Map<string, Response>>();
const fresh = () => ({
  received: [] as { from_ms: number; to_ms: number }[],
  deadline_ms: null as number | null,
  unheard: [],
  holes: [HOLE],
  reachable: true,
  answer: () => Response.json({}),
});
let server = fresh();

async function serve(url: string, { body }: RequestInit) {
  if (!server.reachable) throw new TypeError('offline');
  if (url.endsWith('/view')) return Response.json({ me: 'p04', my_keys: [] });
  if (body) {
    const answer = server.answer();
    if (answer.ok) server.received.push(JSON.parse(body as string));
    if (!server.reachable) throw new TypeError('offline');
    return answer;
  }
  const holes = subtract(server.holes, spansOf(server.received));
  const missing = holes.map(({ start, end }) => ({ from_ms: start, to_ms: end }));
  return Response.json({ ...server, missing, now_ms: Date.now(), settled_ms: Date.now() });
}

const caches = {
  keys: async () => [...disk.keys()],
  has: async (name: string) => disk.has(name),
  delete: async (name: string) => disk.delete(name),
  async open(name: string) {
    const files = disk.get(name) ?? new Map<string, Response>();
    disk.set(name, files);
    return {
      keys: async () => [...files.keys()].map((path) => ({ url: `https://hop.example${path}` })),
      match: async (path: string) => files.get(path)?.clone(),
      put: async (path: string, file: Response) => files.set(path, file),
      delete: async (path: string) => files.delete(path),
    };
  },
};

const kept = () => keptSpeech('sen', 's1');

async function pass(seconds: number) {
  for (let n = 0; n < 4 * seconds; n++) await vi.advanceTimersByTimeAsync(250).then(settle);
}

const until = (holds: () => unknown) =>
  vi.waitUntil(() => pass(1).then(holds), { interval: 1, timeout: 60_000 });

async function reload() {
  await speechSessions.visit(undefined);
  await speechSessions.visit('sen');
}

beforeEach(async () => {
  await saveKey({ ...(await makeKey('s1', 'sen')), certified: true });
  vi.useFakeTimers({ now: 30_000, toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  server = fresh();
  vi.stubGlobal('fetch', serve).stubGlobal('caches', caches);
  for (let n = 0; n < 20; n++) kept().add(blockAt(1000 * n, new Int16Array(RATE).fill(5000)));
  await until(() => kept().offered.length);
});

afterEach(async () => {
  await speechSessions.eraseAll();
  openSessions.clear();
  vi.useRealTimers();
});

test('without the press nothing is sent, and the offer survives a reload', async () => {
  await reload();
  await pass(60);
  expect([kept().offered, server.received]).toEqual([[HOLE], []]);
});

test('an offer knows how much speech is missing after it', async () => {
  server.holes = [HOLE, { start: 60_000, end: 65_000 }];
  await pass(40);
  for (let n = 60; n < 65; n++) kept().add(blockAt(1000 * n, new Int16Array(RATE).fill(5000)));
  await until(() => kept().laterMs);
  expect([kept().offered, kept().laterMs]).toEqual([[HOLE], 5000]);
});

test('nothing is offered while a later drop still lasts', async () => {
  server.holes = [HOLE, { start: 40_000, end: 900_000 }];
  for (let n = 40; n < 100; n++) kept().add(blockAt(1000 * n, new Int16Array(RATE).fill(5000)));
  await until(() => !kept().offered.length);
  server.holes = [HOLE, { start: 40_000, end: 42_000 }];
  await until(() => kept().offered.length);
  expect(total(kept().offered)).toBe(14_000);
});

test('after a lost answer and a reload the rest is sent, once, and then erased', async () => {
  server.answer = () => ((server.reachable = false), Response.json({}));
  await kept().approve();
  await until(() => server.received.length);
  await reload();
  server = { ...fresh(), received: server.received };
  await until(() => kept().outcome === 'sent' && !disk.size);
  const pieces = spansOf(server.received);
  expect([merge(pieces), total(pieces)]).toEqual([[HOLE], 12_000]);
});

test.each([
  ['a command', { outbox: { pending: [{}] } }, false],
  ['an open vote', { view: { motion: { state: 'open' } } }, false],
  ['speech on a weak line', { reported: { microphone: true, line: 'fair' } }, true],
])('sending waits for %s', async (_, busy, waitsForMute) => {
  openSessions.add({ outbox: { pending: [] }, reported: {}, ...busy } as unknown as LiveSession);
  await kept().approve();
  await pass(60);
  expect(server.received).toEqual([]);
  expect(kept().waitsForMute).toBe(waitsForMute);
  openSessions.clear();
  await until(() => kept().outcome === 'sent');
  expect(kept().waitsForMute).toBe(false);
});

test('a refusal is shown, and the speech is offered again', async () => {
  server.answer = () => Response.json({ code: 'late_audio', message: 'Hỏng.' }, { status: 400 });
  await kept().approve();
  await until(() => kept().error);
  expect([kept().error, kept().offered, kept().outcome]).toEqual(['Hỏng.', [HOLE], '']);
});

test.each([
  ['discarding', () => kept().discard()],
  ['signing out', () => speechSessions.eraseAll()],
  ["another's sign-in", () => speechSessions.visit('loi')],
  ['a visit on a later day', () => (vi.setSystemTime(9e7), speechSessions.visit(undefined))],
])('%s erases it without a connection', async (_, act) => {
  server.reachable = false;
  expect(disk.size).toBe(1);
  await act();
  expect(disk.size).toBe(0);
});

test("a proxy's error page erases nothing", async () => {
  vi.stubGlobal('fetch', async () => new Response('Not Found', { status: 404 }));
  await pass(60);
  expect([disk.size, kept().offered]).toEqual([1, [HOLE]]);
});

test('a member who is removed and readmitted gets the offer again', async () => {
  const refusal = { code: 'removed_from_session', message: 'Đã mời rời.' };
  vi.stubGlobal('fetch', async () => Response.json(refusal, { status: 403 }));
  await pass(30);
  expect([kept().offered, kept().outcome]).toEqual([[], '']);
  vi.stubGlobal('fetch', serve);
  await pass(30);
  expect(kept().offered).toEqual([HOLE]);
});

test('at the deadline it is erased, also offline, and the member is told', async () => {
  server.deadline_ms = Date.now() + 60_000;
  await pass(30);
  server.reachable = false;
  expect(disk.size).toBe(1);
  await pass(60);
  expect([disk.size, kept().offered, kept().outcome]).toEqual([0, [], 'lapsed']);
});

test('a second tab that needs none of the sound it knows leaves newer sound alone', async () => {
  const [speaking, other] = [new SpeechStore('tabs'), new SpeechStore('tabs')];
  speaking.add(blockAt(0, new Int16Array(RATE)));
  await speaking.load().then(() => other.load());
  speaking.add(blockAt(1000, new Int16Array(RATE)));
  await speaking.load().then(() => other.remove(() => true));
  await speaking.load();
  expect(speaking.blocks.map((block) => block.start)).toEqual([1000]);
  await speaking.clear();
});

test('the press counts on a disk that has filled since an earlier choice', async () => {
  const [files] = disk.values();
  files!.set('/choices', Response.json({ approved: [], discarded: [] }));
  files!.set = () => {
    throw new DOMException('full', 'QuotaExceededError');
  };
  await kept().approve();
  await until(() => kept().outcome === 'sent');
  expect(merge(spansOf(server.received))).toEqual([HOLE]);
});

test('beyond ten minutes nothing more is kept', () => {
  const samples = new Int16Array(RATE).fill(7);
  for (let n = 100; n < 700; n++) kept().add(blockAt(1000 * n, samples));
  const at = (start: number) => kept().sound({ start, end: start + 1 })[0];
  expect([kept().full, at(687_000), at(688_000)]).toEqual([true, 7, 0]);
});
