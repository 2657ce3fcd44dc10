import { expect, test } from 'vitest';
import { VoiceLevel } from '../src/lib/media/voice-level';

const HISS = -70;
const repeated = (level: number, readings: number) => Array<number>(readings).fill(level);
/** Words of 0.4 s at a level, with pauses of 0.1 s. */
const words = (level: number, count = 20, pause = HISS) =>
  repeated(0, count).flatMap(() => [pause, ...repeated(level, 4)]);

function gainAfter(levels: number[]): number {
  const voice = new VoiceLevel();
  return levels.map((level) => voice.gainAfter(10 ** (level / 10))).at(-1)!;
}

test.each([
  ['an ordinary voice', words(-21), 0],
  ['a quiet voice', words(-40), 16],
  ['a very quiet voice', words(-50), 20],
  ['a loud voice', words(-10), -8],
  ['the pause after a quiet voice', [...words(-40), ...repeated(HISS, 20)], 0],
  ['a quiet voice after a pause', [...words(-40), ...repeated(HISS, 50), -40], 16],
  ['a fan', repeated(-40, 100), 0],
  ['a fan at a microphone that is switched on', [-Infinity, ...repeated(-40, 9)], 0],
  ['a knock', [...repeated(HISS, 20), -40, -40], 0],
  ['a murmur', words(-60, 20, -90), 0],
  ['silence', repeated(-Infinity, 30), 0],
  ['a loud voice after a quiet one in a room', [...words(-44), ...words(-14, 1)], 0],
])('the gain for %s', (_, levels, gain) => {
  expect(gainAfter(levels)).toBeCloseTo(gain, 0);
});
