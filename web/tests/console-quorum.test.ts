import { expect, test } from 'vitest';
import type { SessionView } from '$lib/api/types';
import { shortfall } from '$features/meeting/console/quorum';

test.each([
  { present: 5, stale: false, expected: 0 },
  { present: 3, stale: false, expected: 2 },
  { present: 5, stale: true, expected: null },
  { present: 3, stale: true, expected: null },
])('states the quorum only from a current view: %o', ({ present, stale, expected }) => {
  const view = { stage: 'items', quorum: { present, needed_now: 5 } } as unknown as SessionView;
  expect(shortfall({ view, stale })).toBe(expected);
});
