import { expect, test } from 'vitest';
import type { SessionView } from '../src/lib/api/types';
import { unrecorded } from '../src/features/meeting/console/unrecorded';

type Recorder = Partial<SessionView['recorder']>;

const lack = (recorder: Recorder, rest = {}) => unrecorded(viewOf(recorder, rest), 'microphone');
const noPicture = (recorder: Recorder, rest = {}) => unrecorded(viewOf(recorder, rest), 'camera');

function viewOf(recorder: Recorder, rest: object) {
  return {
    stage: 'items',
    current_item: 'i1',
    motion: null,
    next: { act: null, others: [] },
    recorder: { state: 'recording', media: ['picture'], pause_seconds: 30, ...recorder },
    ...rest,
  } as unknown as SessionView;
}

test('a roll call or a vote without any sound is reported at once', () => {
  const roll = lack({ silent_step: 'roll_call' }, { stage: 'roll_call' });
  expect(roll).toEqual({ missing: 'roll_call', afterMs: 0, pinned: true });
  const vote = lack({ silent_step: 'vote' }, { motion: { state: 'open' } });
  expect(vote).toEqual({ missing: 'vote', afterMs: 0, pinned: true });
});

test('silence while people press their buttons is not reported', () => {
  expect(lack({}, { stage: 'roll_call' })).toBeUndefined();
  expect(lack({}, { motion: { state: 'open' } })).toBeUndefined();
});

test('a discussion may pause for as long as the rules say, and less before a vote', () => {
  expect(lack({})).toEqual({ missing: 'sound', afterMs: 30_000, pinned: true });
  expect(lack({}, { motion: { state: 'proposed' } })).toEqual({
    missing: 'sound',
    afterMs: 8000,
    pinned: true,
  });
  expect(lack({ media: ['sound'] })).toBeUndefined();
});

test('a missing picture is reported at the roll call', () => {
  expect(noPicture({ media: ['sound'] }, { stage: 'roll_call' })?.missing).toBe('picture');
  expect(noPicture({ media: ['sound'] })).toBeUndefined();
});

test.each(['opened', 'roll_call', 'items', 'concluding', 'minutes'])(
  'a session that has had no picture is reported at stage %s, also while sound is missing',
  (stage) => {
    const found = noPicture({ media: [], silent_step: 'vote', lacks_picture: true }, { stage });
    expect(found).toEqual({ missing: 'picture', afterMs: 8000, pinned: true });
  },
);

test('a recess and a stopped recorder draw no such notice', () => {
  expect(lack({}, { stage: 'recess' })).toBeUndefined();
  expect(lack({ state: 'stopped', silent_step: 'vote' })).toBeUndefined();
});
