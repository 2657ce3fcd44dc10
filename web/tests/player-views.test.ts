import { expect, test } from 'vitest';
import type { Recording } from '../src/lib/api/types';
import { gridOf } from '../src/features/recordings/playback/grid';
import { nextVote, attachmentsAt, voteAt } from '../src/features/recordings/playback/matter';

const mark = (kind: string, at_ms: number, end_ms: number | null, outcome = '') => ({
  kind,
  at_ms,
  end_ms,
  outcome,
  label: kind,
});
const recording = {
  marks: [
    mark('paper', 0, 50_000),
    mark('vote', 10_000, 40_000, 'passed'),
    mark('vote', 90_000, null, 'void'),
    mark('vote', 200_000, null),
  ],
} as unknown as Recording;

test('a vote is shown while it runs, and its result only when it is over', () => {
  expect(voteAt(recording, 9000)).toBeNull();
  expect(voteAt(recording, 39_000)?.over).toBe(false);
  expect(voteAt(recording, 40_000)?.over).toBe(true);
  expect(voteAt(recording, 70_000), 'it has been read').toBeNull();
  expect(voteAt(recording, 91_000)?.over, 'it never ran to its end').toBe(true);
  expect(voteAt(recording, 900_000)?.over).toBe(false);
});

test('papers lie open as long as their item, and the next vote is the one after', () => {
  expect([
    attachmentsAt(recording, 49_000).length,
    attachmentsAt(recording, 50_000).length,
  ]).toEqual([1, 0]);
  expect([0, 10_000, 200_000].map((ms) => nextVote(recording, ms))).toEqual([10_000, 90_000, null]);
});

test('everybody stands on as few pages as can be read and decoded', () => {
  expect(gridOf(4, 660, 230, 8)).toEqual({ columns: 2, each: 4, pages: 1 });
  expect(gridOf(30, 660, 230, 2), 'a weak device').toEqual({ columns: 3, each: 5, pages: 6 });
  expect(gridOf(30, 1900, 900, 8).pages).toBe(2);
  expect(gridOf(30, 330, 190, 8), 'a phone').toEqual({ columns: 2, each: 3, pages: 10 });
  expect(gridOf(0, 660, 230, 8).pages).toBe(1);
});
