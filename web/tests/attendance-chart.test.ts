// @vitest-environment happy-dom
import { mount, unmount } from 'svelte';
import { expect, test } from 'vitest';
import { scenes } from '../mock/scenes';
import { momentAt, type Chart } from '../src/features/recordings/attendance/chart';
import { Axis } from '../src/features/recordings/attendance/labels';
import Track from '../src/features/recordings/attendance/Track.svelte';

const LOST = { text: 'Mất kết nối 20:14–20:15', short: 'Mất kết nối' };

test.each([
  ['a wide gap', 40, [], 'Mất kết nối 20:14–20:15'],
  ['a gap that holds only the cause', 65, [], 'Mất kết nối'],
  ['a narrow gap', 78, [], 'Mất kết nối 20:14–20:15 →'],
  ['a narrow gap soon after an outage', 78, [{ start_ms: 30, end_ms: 60 }], 'Mất kết nối →'],
  ['a narrow gap right after an outage', 78, [{ start_ms: 30, end_ms: 76 }], undefined],
])('the label of %s describes no other time', (_, start_ms, outages, expected) => {
  const [label] = new Axis(92, 1).beside([{ ...LOST, start_ms, end_ms: 80 }], outages);
  expect(label?.text).toBe(expected);
});

test('a label never lies over another gap', () => {
  const late = { start_ms: 0, end_ms: 78, text: 'Vào lúc 20:11' };
  const gaps = [{ ...LOST, start_ms: 80, end_ms: 88 }, late];
  const labels = new Axis(92, 1).beside(gaps, gaps);
  expect(labels.map(({ text }) => text)).toEqual(['Vào lúc 20:11']);
});

/** A vote of 12 members: one never came, one drops out for good, and three for a moment. */
function voteWithGaps(): Chart {
  const chart = scenes.charts.usual;
  const span = (from: number, to: number) => ({ start_ms: from * 1000, end_ms: to * 1000 });
  const member = (name: string, from: number, to: number, missed = '') => ({
    ...chart.members[0]!,
    name,
    absences: [
      { ...span(from, to), cause: 'disconnected' as const, reason: '', missed, brief: false },
    ],
  });
  const count = (from: number, to: number, present: number) => ({
    ...span(from, to),
    present,
    base: 12,
    needed: 7,
  });
  return {
    ...chart,
    votes: [{ ...chart.votes[0]!, ...span(100, 300) }],
    members: [
      member('An', 0, 600, '2'),
      member('Ba', 110, 600, '2'),
      ...['Ca', 'Da', 'Em'].map((name) => member(name, 200, 230)),
    ],
    counts: [count(0, 110, 11), count(110, 200, 10), count(200, 230, 7), count(230, 600, 10)],
  };
}

test.each([
  [100, '11/12', ['An'], ['Ba', 'Ca', 'Da', 'Em'], 7],
  [210, '7/12', ['An', 'Ba', 'Ca', 'Da', 'Em'], [], undefined],
  [400, '10/12', ['An', 'Ba'], [], undefined],
])(
  'at second %i the count %s lacks exactly those listed',
  (second, count, away, others, lowest) => {
    const moment = momentAt(voteWithGaps(), second * 1000);
    const names = (list: typeof moment.away) => list.map(({ member }) => member.name);
    expect(moment.count).toContain(count);
    expect(moment.isOpening).toBe(second === 100);
    expect([names(moment.away), names(moment.awayInVote)]).toEqual([away, others]);
    expect(moment.lowestInVote?.present).toBe(lowest);
  },
);

test.each([
  [10, true],
  [50, false],
])('the cursor at %i is drawn, as it crosses no label: %s', async (cursor, isDrawn) => {
  const labels = [{ start_ms: 40, end_ms: 60, text: 'Mất kết nối' }];
  const track = mount(Track, { target: document.body, props: { length: 100, labels, cursor } });
  expect(!!document.querySelector('.cursor')).toBe(isDrawn);
  await unmount(track);
});
