import { expect, test } from 'vitest';
import type { SessionView } from '$lib/api/types';
import { shortfall } from '$features/meeting/console/quorum';

test.each([
  { present: 5, lost: false, expected: 0 },
  { present: 3, lost: false, expected: 2 },
  { present: 5, lost: true, expected: null },
  { present: 3, lost: true, expected: null },
])('states the quorum only with a connection: %o', ({ present, lost, expected }) => {
  const view = { stage: 'items', quorum: { present, needed_now: 5 } } as unknown as SessionView;
  expect(shortfall({ view, lost })).toBe(expected);
});
