import { expect, test } from 'vitest';
import { mayBeAndroid } from '../src/lib/browser/android';

test.each([
  ['Linux; Android 10; K', 5, true],
  ['X11; Linux x86_64', 5, true], // a tablet, or a phone that shows desktop sites
  ['X11; Linux x86_64', 0, false],
  ['Windows NT 10.0; Win64; x64', 10, false],
])('the echo guard covers %s with %i touch points: %s', (system, maxTouchPoints, expected) => {
  const userAgent = `Mozilla/5.0 (${system}) AppleWebKit/537.36 Chrome/156.0.0.0 Safari/537.36`;
  expect(mayBeAndroid({ userAgent, maxTouchPoints })).toBe(expected);
});
