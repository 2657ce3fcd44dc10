import { expect, test } from 'vitest';
import { openVote, recording } from '../mock/recording';
import type { Recording, TrackListed } from '../src/lib/api/types';
import { columnsFor, countAt, figuresAt } from '../src/features/recordings/playback/counts';
import { Mixer } from '../src/features/recordings/playback/mixer';
import { silencesOf } from '../src/features/recordings/playback/silence';
import { screenAt } from '../src/features/recordings/playback/timeline';

const mark = (kind: string, at_ms: number, end_ms: number) => {
  return { kind, at_ms, end_ms, label: '', detail: '', person: null, outcome: '' };
};

function track(id: string, source: string, start_ms: number, duration_ms: number): TrackListed {
  const segments = [{ url: id, start_ms, duration_ms }];
  return { id, source, segments, person: 'p01', name: 'An', kind: 'video' };
}

test('a ballot counts from its time on, and those yet to vote follow those in favour', () => {
  const voter = { person: '', name: '', absent: false };
  const voters = [
    { ...voter, at_ms: 1000, choice: 'disapprove' },
    { ...voter, at_ms: 2000, choice: 'approve' },
    { ...voter, at_ms: 2001, choice: 'approve' },
    { ...voter, at_ms: null, choice: null, absent: true },
  ] as const;
  const figures = figuresAt({ ...openVote(), voters: [...voters] }, 2000);
  expect(figures.filter(([, number]) => number).join(' ')).toBe(
    'approve,1 waiting,1 disapprove,1 absent,1',
  );
});

test('the faces stay three seconds after the result, and thirty fit in rows of eight', () => {
  const played = { ...recording(), counts: [openVote()] };
  expect([62_999, 63_000].map((ms) => countAt(played, ms)?.kind)).toEqual(['named', undefined]);
  expect(columnsFor(30, 700, 220)).toBe(8);
});

test('the screen that was shared last is shown while it has a picture', () => {
  const tracks = [
    track('first', 'screen_share', 1000, 9000),
    track('second', 'screen_share', 4000, 2000),
    track('face', 'camera', 0, 20_000),
  ];
  const shown = [0, 2000, 5000, 7000].map((ms) => screenAt({ ...recording(), tracks }, ms)?.id);
  expect(shown).toEqual([undefined, 'first', 'second', 'first']);
});

test('a silent turn, vote or gap is not skipped, nor is a short pause', () => {
  const played: Recording = {
    ...recording(),
    marks: [
      mark('speech', 10_000, 20_000),
      mark('speech', 24_000, 30_000),
      mark('floor', 50_000, 60_000),
    ],
    counts: [{ ...openVote(), at_ms: 60_000, end_ms: 90_000 }],
    gaps: [{ from_ms: 100_000, to_ms: 110_000, reason: '' }],
  };
  expect(silencesOf(played)).toEqual([
    { start: 0, end: 8500 },
    { start: 31_000, end: 48_500 },
    { start: 91_000, end: 98_500 },
  ]);
  expect(silencesOf({ ...played, marks: [] }), 'speech was not logged').toEqual([]);
});

test('without Web Audio a loud voice is still lowered, and the volume applies', () => {
  const element = { volume: 1 } as HTMLMediaElement;
  const voices = [{ track: { id: 'a' }, pair: [element] }];
  const mixer = new Mixer([
    { track: 'a', at_ms: 0, end_ms: 1000, decibels: -20 },
    { track: 'a', at_ms: 2000, end_ms: 3000, decibels: 20 },
  ]);
  const volumeAt = (ms: number, volume: number) => {
    mixer.apply(voices, ms, volume);
    return element.volume;
  };
  expect([volumeAt(500, 1), volumeAt(1500, 0.5), volumeAt(2500, 1), volumeAt(2500, 0)]).toEqual([
    0.1, 0.25, 1, 0,
  ]);
});
