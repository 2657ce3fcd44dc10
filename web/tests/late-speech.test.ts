/** The pure parts of late speech: spans, samples, the clock, and what is offered or erased. */
import { expect, test } from 'vitest';
import type { SessionView } from '$lib/api/types';
import { ArrivalClock } from '$features/recordings/late-speech/arrival-clock';
import { blockAt, cut, dated, PER_MS, RATE, resample } from '$features/recordings/late-speech/pcm';
import { firstOffer, firstPiece, holdsFloor, plan } from '$features/recordings/late-speech/plan';
import {
  intersect,
  merge,
  subtract,
  total,
  type Span,
} from '$features/recordings/late-speech/spans';
import { lengthOf } from '$texts/vi/late-speech';
import { lastUnheard, unsentSpeech } from '../src/features/meeting/console/unheard';
import { seeded } from './seeded';

const span = (start: number, end: number) => ({ start, end });
const second = (n: number, level = 5000) => blockAt(1000 * n, new Int16Array(RATE).fill(level));
const seconds = (...all: number[]) => all.map((n) => second(n));
const lacks = (from_ms: number, to_ms: number, settled_ms = 60_000) => ({
  missing: [{ from_ms, to_ms }],
  unheard: [{ person: 'sen', from_ms, to_ms, sent_ms: 0, sendable: true, ongoing: false }],
  settled_ms,
});
const undecided = { approved: [], discarded: [] };
const starts = (spans: Span[]) => spans.map((one) => one.start);

test('spans behave as sets of milliseconds', () => {
  const random = seeded('spans');
  const some = () => [...random(5)].map((at) => span(at, at + 1 + (random(1)[0]! % 40)));
  const times = [...Array(300).keys()];
  const has = (spans: Span[], at: number) => spans.some((one) => one.start <= at && at < one.end);
  const points = (spans: Span[]) => times.filter((at) => has(spans, at));
  for (let round = 0; round < 100; round++) {
    const [a, b] = [some(), some()];
    expect(total(merge(a))).toBe(points(a).length);
    expect(points(subtract(a, b))).toEqual(points(a).filter((at) => !has(b, at)));
    expect(points(intersect(a, b))).toEqual(points(a).filter((at) => has(b, at)));
  }
});

test('a cut holds no sample from outside its span, and silence where nothing was kept', () => {
  const samples = cut([second(0, 1), second(2, 3), second(3, 4)], span(999, 2002));
  const run = (ms: number, level: number) => Array<number>(ms * PER_MS).fill(level);
  expect([...samples]).toEqual([...run(1, 1), ...run(1000, 0), ...run(2, 3)]);
});

test.each([8000, 44_100, 48_000])('a tone at %i samples a second keeps its shape', (rate) => {
  const tone = (length: number) =>
    Float32Array.from({ length }, (_, at) => Math.sin((2 * Math.PI * 200 * (at + 0.5)) / length));
  const got = resample(tone(rate), RATE, 1000);
  const errors = tone(RATE).map((level, at) => Math.abs(1000 * level - got[at]!));
  expect(Math.max(...errors)).toBeLessThan(45);
});

test('blocks follow each other without a seam, until sound was skipped', () => {
  const { samples } = second(0);
  expect(dated(samples, 2040, second(0)).start).toBe(1000);
  expect(dated(samples, 2900, second(0)).start).toBe(1900);
});

test('the clock takes the fastest way to the server, and follows a device whose time is set', () => {
  const clock = new ArrivalClock();
  clock.observe(0, 90_500, 3000);
  clock.observe(5000, 97_000, 7500);
  expect(clock.offset).toBe(90_500);
  clock.observe(-50_000, 100_500, -49_000);
  expect(clock.offset).toBe(150_500);
});

test('only what the recording lacks is offered, and what it has is erased', () => {
  const made = plan(seconds(0, 1, 2, 3, 4, 5), lacks(1500, 2500, 5100), undecided);
  expect([made.offered, made.due]).toEqual([[span(1500, 2500)], []]);
  expect(starts(made.needless)).toEqual([0, 3000]);
});

test('muted and silent times are not offered', () => {
  const made = plan([second(0), second(2, 20), second(4)], lacks(0, 9000), undecided);
  expect(made.offered).toEqual([span(0, 1000), span(4000, 5000)]);
  expect(starts(made.needless)).toEqual([2000]);
});

test('the edges of a muted time are no drop', () => {
  const muted = { ...lacks(500, 5500), unheard: [] };
  expect(plan(seconds(0, 5), muted, undecided).offered).toEqual([]);
  expect(plan(seconds(3, 4, 5), muted, undecided).offered).toEqual([span(3000, 5500)]);
});

test('a hole that still grows is kept, and not offered yet', () => {
  const made = plan(seconds(0, 2, 3), lacks(0, 3000, 3000), undecided);
  expect(made).toEqual({ offered: [], due: [], needless: [], growing: true });
});

test('a press covers its own spans only', () => {
  const choices = { approved: [span(0, 1000)], discarded: [span(1000, 2000)] };
  const made = plan(seconds(0, 1, 2), lacks(0, 3000), choices);
  expect([made.due, made.needless, made.offered].map(starts)).toEqual([[0], [1000], [2000]]);
});

test('no piece leaves a rest that the server would not ask for', () => {
  expect(firstPiece(span(0, 2200), 2000)).toEqual(span(0, 2200));
  expect(firstPiece(span(0, 5000), 2000)).toEqual(span(0, 2000));
});

test.each([
  ['sen', 'sen', 'items', true],
  ['sen', null, 'items', false],
  ['chair', null, 'items', true],
  ['chair', 'sen', 'items', false],
  ['chair', null, 'waiting', false],
  ['sen', 'sen', 'recess', false],
  ['chair', null, 'closed', false],
])('%s, with the floor given to %s in %s, holds it: %s', (me, person, stage, holds) => {
  const view = { me, chair: 'chair', floor: person && { person }, stage };
  expect(holdsFloor(view as SessionView)).toBe(holds);
});

test('drops far apart are offered one after the other', () => {
  const drops = [0, 10_000, 90_000].map((start) => ({ start, end: start + 5000 }));
  expect(firstOffer(drops)).toEqual(drops.slice(0, 2));
  expect(firstOffer([])).toEqual([]);
});

test('lengths are said in words', () => {
  expect([400, 120_000, 125_000].map(lengthOf)).toEqual(['1 giây', '2 phút', '2 phút 5 giây']);
});

test('the chair is told of drops until they are read or the speaker has had the floor again', () => {
  const drop = (from_ms: number, to_ms: number) => ({
    person: 'sen',
    from_ms,
    to_ms,
    sent_ms: 0,
    sendable: true,
    ongoing: false,
  });
  const late = { unheard: [drop(1000, 3000), drop(5000, 9000)], settled_ms: 20_000 };
  const turnAt = (ms: number) => {
    const began_at = new Date(ms).toISOString();
    const turn = { person: 'sen', item_id: null, began_at, ended_at: null };
    return { me: 'chair', floor: null, contributions: [turn] };
  };
  expect(lastUnheard(late, turnAt(0), {})).toMatchObject({ from: 1000, ms: 6000, lasts: false });
  expect(lastUnheard(late, turnAt(0), { sen: 3000 })).toMatchObject({ from: 5000, ms: 4000 });
  expect(lastUnheard(late, turnAt(0), { sen: 9000 })).toBeNull();
  expect(lastUnheard(late, turnAt(12_000), {})).toBeNull();
  late.unheard[0]!.sent_ms = 500;
  expect(lastUnheard(late, turnAt(0), {})).toMatchObject({ count: 2, ms: 6000, sentMs: 500 });
});

test('a drop ends for the chair as soon as the speaker is heard again', () => {
  const drop = { person: 'sen', from_ms: 10_000, to_ms: 40_000, sent_ms: 0, sendable: true };
  const late = { unheard: [{ ...drop, ongoing: true }], settled_ms: 40_000 };
  const view = { me: 'chair', floor: { person: 'sen' }, contributions: [] } as never;
  expect(lastUnheard(late, view, {}, [9000])).toMatchObject({ lasts: true });
  const heardAgain = lastUnheard(late, view, {}, [9000, 43_000, 46_000]);
  expect(heardAgain).toMatchObject({ lasts: false, ms: 33_000 });
});

test('after the close the chair is told whom to remind, until the deadline', () => {
  const drop = {
    person: 'sen',
    from_ms: 0,
    to_ms: 9000,
    sent_ms: 4000,
    sendable: true,
    ongoing: false,
  };
  const sent = { ...drop, person: 'loi', sent_ms: 8800 };
  const unheard = [
    drop,
    drop,
    sent,
    { ...drop, person: 'chair' },
    { ...drop, person: 'xuan', sendable: false },
  ];
  const told = (deadline_ms: number | null) =>
    unsentSpeech({ unheard, deadline_ms, now_ms: 50_000 }, 'chair');
  expect([told(null), told(60_000), told(40_000)]).toEqual([
    null,
    { people: ['sen'], ms: 10_000 },
    null,
  ]);
});
