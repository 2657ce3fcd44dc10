import { expect, test } from 'vitest';
import { captionsAt } from '../src/features/recordings/playback/captions';

const LINES = [
  { name: 'Chung', from_ms: 0, to_ms: 8000, text: 'speech' },
  { name: 'Sen', from_ms: 2000, to_ms: 2400, text: 'interjection' },
  { name: 'Chung', from_ms: 8000, to_ms: 12_000, text: 'next sentence' },
];

test.each([
  [1000, ['speech']],
  [2200, ['speech', 'interjection']],
  [5000, ['speech']],
  [8500, ['next sentence']],
  [14_000, []],
])('the captions at %i ms are %j', (ms, texts) => {
  expect(captionsAt(LINES, ms).map(({ text }) => text)).toEqual(texts);
});
