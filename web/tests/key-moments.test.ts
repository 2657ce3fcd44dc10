/** Which seconds of a session the key moments play. */
import { expect, test } from 'vitest';
import { chaptersOf } from '../src/features/recordings/playback/chapters';
import {
  excerptsOf,
  keyMomentsOf,
  minutesOf,
} from '../src/features/recordings/playback/key-moments';
import type { LoggedChapter, Recording } from '../src/lib/api/types';

type Row = [kind: LoggedChapter['kind'], fromSecond: number, toSecond: number, title?: string];
const time = (second: number) => new Date(second * 1000).toISOString();

function moments(rows: Row[], speech: [number, number][] = []) {
  const logged = rows.map(
    ([kind, from, to, title = '']) =>
      ({ kind, at: time(from), until: time(to), title }) as LoggedChapter,
  );
  const marks = speech.map(([from, to]) => ({
    kind: 'speech',
    at_ms: from * 1000,
    end_ms: to * 1000,
  }));
  const recording = { started_at: time(0), marks } as Recording;
  return keyMomentsOf(chaptersOf(logged, recording), recording);
}

const played = (rows: Row[], speech?: [number, number][]) =>
  excerptsOf(moments(rows, speech)).map(({ from, to }) => `${from / 1000}-${to / 1000}`);

test('a vote plays its question and its result, with an incident between them', () => {
  const rows: Row[] = [
    ['vote', 100, 400],
    ['incident', 200, 200],
  ];
  expect(played(rows)).toEqual(['95-110', '185-210', '395-410']);
});

test('a short vote plays without a cut', () => {
  expect(played([['vote', 100, 112]])).toEqual(['95-122']);
});

test('an item is sampled from its longest speech outside its vote', () => {
  const rows: Row[] = [
    ['item', 0, 900, '3. Nước sạch'],
    ['vote', 600, 890],
  ];
  const speech: [number, number][] = [
    [10, 25],
    [300, 360],
    [620, 880],
  ];
  expect(played(rows, speech)).toEqual(['300-320', '595-610', '885-900']);
});

test('short turns make up a sample together, without the pauses or a cough', () => {
  const speech: [number, number][] = [
    [10, 11],
    [50, 56],
    [200, 209],
  ];
  expect(played([['item', 0, 600, '2. Đảng phí']], speech)).toEqual(['50-56', '200-209']);
});

test('an item in which nobody is heard still plays its middle', () => {
  expect(played([['item', 0, 600, '2. Đảng phí']])).toEqual(['290-310']);
});

test('an interrupted item is sampled once, and neither a recess nor a skipped item at all', () => {
  const rows: Row[] = [
    ['item', 0, 100, '1. Tình hình'],
    ['item', 100, 700, 'Nghỉ giải lao'],
    ['item', 700, 1000, '1. Tình hình'],
    ['item', 1000, 1005, '2. Đảng phí'],
  ];
  expect(played(rows)).toEqual(['840-860']);
});

test.each([
  [4, '0-20'],
  [7, '0-11'],
  [12, '0-10'],
])('of %i items, the first plays seconds %s', (count, seconds) => {
  const rows = Array.from({ length: count }, (_, n): Row => {
    return ['item', 600 * n, 600 * (n + 1), `${n + 1}. Mục`];
  });
  expect(played(rows, [[0, 100]])[0]).toBe(seconds);
});

test('two hours with six items, three votes and two incidents take five minutes', () => {
  const rows: Row[] = [['roll', 0, 300]];
  for (const item of [1, 2, 3, 4, 5, 6]) {
    const start = 300 + (item - 1) * 1150;
    rows.push(['item', start, start + 1150, `${item}. Mục`]);
    if (item > 3) rows.push(['vote', start + 900, start + 1100]);
    if (item < 3) rows.push(['incident', start + 100, start + 100]);
  }
  expect(minutesOf(moments(rows))).toBe(5);
});
