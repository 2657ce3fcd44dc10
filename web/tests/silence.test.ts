import { expect, test } from 'vitest';
import { SilenceWatch } from '../src/lib/media/silence';
import type { Turn } from '../src/lib/media/subscriptions';

const turn = { floor: { person: 'speaker', since: 'then' }, chair: 'chair' } as Turn;

function device(me: string) {
  const watch = new SilenceWatch();
  return (second: number, { voice = '', excused = false, clip = false } = {}) => {
    const seats = ['speaker', 'chair', 'member'].map((person) => ({
      person,
      room: false,
      own: person === me,
      speaking: person === voice,
    }));
    return watch.check(turn, seats, { excused, clip }, second * 1000);
  };
}

test.each([
  ['speaker', 'ownSilence'],
  ['chair', 'speakerSilence'],
  ['member', ''],
])('the %s is told "%s" after 10 silent seconds, or a pause of 30', (me, told) => {
  const at = device(me);
  expect([at(0), at(9, { voice: 'member' }), at(10)]).toEqual(['', '', told]);
  expect([at(11, { voice: 'speaker' }), at(40), at(41)]).toEqual(['', '', told]);
});

test('a lost connection or a pause for a clip is no silence', () => {
  const at = device('chair');
  expect([at(0), at(20, { excused: true }), at(21)]).toEqual(['', '', '']);
  expect([at(22, { voice: 'speaker' }), at(99, { clip: true }), at(100)]).toEqual(['', '', '']);
});
