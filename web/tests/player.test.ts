import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { ApiError } from '../src/lib/api/client';
import { checkFile } from '../src/lib/api/files';
import type { Recording, TrackListed } from '../src/lib/api/types';
import { writeFile } from '../src/features/recordings/playback/opus-webm';
import { Player } from '../src/features/recordings/playback/player.svelte';
import { TrackPlayer } from '../src/features/recordings/playback/track-player';

let formats = 'probably';
vi.stubGlobal('document', { createElement: () => ({ canPlayType: () => formats }) });

const track = {
  id: 't',
  person: 'p01',
  kind: 'audio',
  source: 'microphone',
  name: 'Lò Văn Chung',
  segments: [
    { url: '/a.webm', start_ms: 0, duration_ms: 10_000 },
    { url: '/b.webm', start_ms: 10_000, duration_ms: 10_000 },
  ],
} as unknown as TrackListed;

/** A media element that can play whatever it is given, until it is told that it cannot. */
class Element {
  src = '';
  preload = '';
  paused = true;
  ended = false;
  seeking = false;
  currentTime = 0;
  playbackRate = 1;
  duration = 10;
  readyState = 4;
  onerror: (() => void) | null = null;
  play = () => Promise.resolve(void (this.paused = false));
  pause = () => (this.paused = true);
  load = () => {};
  dataset = {};
  removeAttribute = () => (this.src = '');
}

vi.stubGlobal('HTMLMediaElement', { HAVE_METADATA: 1, HAVE_CURRENT_DATA: 2 });

const reelOn = (pair: [Element, Element], changes: Partial<TrackListed> = {}) =>
  new TrackPlayer(
    { ...track, ...changes },
    pair as unknown as [HTMLMediaElement, HTMLMediaElement],
  );

/** Downloads are answered at once, except that of `/slow.webm`. */
beforeEach(() => {
  const silence = writeFile([Uint8Array.of(0xfb, 1)]).buffer;
  vi.stubGlobal('fetch', (url: string) =>
    url === '/slow.webm' ? new Promise(() => {}) : { ok: true, arrayBuffer: () => silence },
  );
});
const downloads = () => new Promise((resolve) => setTimeout(resolve));

test('a file that failed is named, is silent, and is fetched anew when asked', () => {
  const front = new Element();
  const reel = reelOn([front, new Element()], { kind: 'video' });
  expect(reel.sync(1000, true, 1)).toBe('playing');
  front.onerror!();
  expect([reel.sync(1016, true, 1), reel.failing, front.paused]).toEqual([
    'failed',
    '/a.webm',
    true,
  ]);
  front.src = '';
  expect(reel.sync(1032, true, 1)).toBe('failed');
  expect(front.src, 'it is not asked for again and again').toBe('');
  reel.retry();
  expect([reel.sync(1048, true, 1), front.src]).toEqual(['playing', '/a.webm']);
});

test.each([
  [false, 3],
  [true, 2],
])('a picture is a second late; one of many: %s; it stands at second %i', (isOneOfMany, second) => {
  const front = new Element();
  const pair = [front, new Element()] as unknown as [HTMLMediaElement, HTMLMediaElement];
  const picture = new TrackPlayer({ ...track, kind: 'video' }, pair, isOneOfMany);
  picture.sync(2000, false, 1);
  picture.sync(3000, true, 1);
  expect(front.currentTime).toBe(second);
});

test('a player that follows another goes on where that one stands', () => {
  const recording = { duration_ms: 20_000, tracks: [track], marks: [], gaps: [], counts: [] };
  const before = new Player(recording as unknown as Recording);
  before.heard = [{ start: 0, end: 5000 }];
  before.listen(5000);
  before.faster();
  before.chosen = 'p01';
  const after = new Player(recording as unknown as Recording, before);
  expect([after.at, after.speed, after.chosen]).toEqual([5000, 1.25, 'p01']);
  expect(after.heard).toEqual([{ start: 0, end: 5000 }]);
  expect(after.playing).toBe(true);
  after.interrupt();
  expect(after.playing).toBe(false);
  expect(new Player(recording as unknown as Recording, after).playing).toBe(true);
});

/** A player whose frames are drawn by the test. */
async function screened(counts: object[] = []) {
  let frame = (_: number) => {};
  vi.stubGlobal('requestAnimationFrame', (next: typeof frame) => void (frame = next));
  const recording = { duration_ms: 20_000, tracks: [track], marks: [], gaps: [], counts };
  const player = new Player(recording as unknown as Recording);
  const elements: [Element, Element] = [new Element(), new Element()];
  player.add(reelOn(elements));
  player.start();
  vi.stubGlobal('cancelAnimationFrame', () => {});
  onTestFinished(() => player.stop());
  let now = 0;
  const play = (ms: number) => {
    for (const end = now + ms; now < end;) {
      for (const element of elements) if (!element.paused) element.currentTime += 0.1;
      frame((now += 100));
    }
  };
  play(100);
  await downloads();
  play(100);
  return { player, elements, play };
}

test.each([0, 2000])('a face enlarged at %i ms does not hide the next vote', async (ms) => {
  const votes = [2000, 12_000].map((at_ms) => ({ at_ms, end_ms: at_ms + 2000 }));
  const { player, play } = await screened(votes);
  player.seek(ms);
  player.enlarge('p01');
  play(100);
  expect(player.chosen).toBe('p01');
  player.seek(12_000);
  play(100);
  expect(player.chosen).toBeNull();
  player.watch('p01');
  player.seek(2000);
  play(100);
  expect(player.chosen, 'a person chosen from the menu stays').toBe('p01');
});

test("a headset's button pauses the player until it is pressed again", async () => {
  const handlers: Record<string, () => void> = {};
  const setActionHandler = (action: string, handler: () => void) => (handlers[action] = handler);
  Object.assign(navigator, { mediaSession: { setActionHandler } });
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'mediaSession'));
  const { player, elements, play } = await screened();
  player.listen(0);
  play(500);
  handlers.pause!();
  play(500);
  expect(elements.map(({ paused }) => paused)).toEqual([true, true]);
  handlers.play!();
  play(500);
  expect(elements[0].paused).toBe(false);
});

test('only what has sounded counts as heard', async () => {
  const { player, elements, play } = await screened();
  player.listen(2000);
  play(2200);
  player.listen(5000);
  elements[0].onerror!();
  play(9000);
  expect(player.heard).toEqual([{ start: 2000, end: expect.closeTo(4000, -3) }]);
});

test('sound begins with a press, and where the browser stops it another one is asked for', async () => {
  const { player, elements, play } = await screened();
  const refusal = Object.assign(new Error(), { name: 'NotAllowedError' });
  const { play: allowed } = elements[0];
  elements[0].play = () => Promise.reject(refusal);
  player.toggle();
  expect(player.playing).toBe(true);
  await Promise.resolve();
  play(100);
  expect([player.playing, player.held]).toEqual([false, true]);
  elements[0].play = allowed;
  player.toggle();
  play(100);
  expect([player.playing, player.held]).toEqual([true, false]);
});

test('the clock follows the voice, which neither hurries nor jumps', async () => {
  const { player, elements, play } = await screened();
  player.listen(2000);
  play(500);
  for (const shift of [-0.2, 1]) {
    const time = (elements[0].currentTime += shift);
    play(300);
    expect(elements[0].currentTime).toBeCloseTo(time + 0.3);
    expect(elements[0].playbackRate).toBe(1);
    expect(player.at / 1000).toBeCloseTo(time + 0.3);
  }
});

test.each([
  ['video', 300, 1],
  ['audio', 3000, 0],
])(
  '%s that never arrives delays a voice by %i ms, and is shown as loading',
  async (kind, delay, heard) => {
    const { player, play } = await screened();
    const empty = () => Object.assign(new Element(), { readyState: 0 });
    const segments = [{ url: '/slow.webm', start_ms: 0, duration_ms: 20_000 }];
    player.add(reelOn([empty(), empty()], { kind, segments }));
    player.listen(2000);
    play(7000);
    expect(player.at).toBeCloseTo(9000 - delay, -3);
    expect([player.loading, player.heard.length]).toEqual([true, heard]);
  },
);

test('a device without a player for recordings does not pretend to play', async () => {
  formats = '';
  const { player, play } = await screened();
  player.listen(2000);
  play(5000);
  expect([player.able, player.playing, player.at, player.heard.length]).toEqual([
    false,
    false,
    2000,
    0,
  ]);
  formats = 'probably';
});

test('why a file cannot be had is learnt from its own address, by its first byte', async () => {
  const asked: RequestInit[] = [];
  const answers = [
    new Response('x', { status: 206 }),
    Response.json({ code: 'step_up_needed', message: 'Xác thực lại.' }, { status: 403 }),
    new Response('', { status: 500 }),
  ];
  vi.stubGlobal('fetch', async (path: string, init: RequestInit) => {
    expect(path).toBe('/b.webm');
    asked.push(init);
    return answers.shift();
  });
  await checkFile('/b.webm');
  await expect(checkFile('/b.webm')).rejects.toMatchObject({ code: 'step_up_needed' });
  await expect(checkFile('/b.webm')).rejects.toBeInstanceOf(ApiError);
  expect(asked.map((init) => init.headers)).toEqual(Array(3).fill({ range: 'bytes=0-0' }));
  vi.unstubAllGlobals();
});
