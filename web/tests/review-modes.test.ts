import { expect, test } from 'vitest';
import { reviewModes } from '../src/features/notebook/review/review';

test.each([
  ['', '', '', ['in_room']],
  ['true', 'discipline,personnel', '', ['in_room']],
  ['false', 'discipline', '', ['in_room', 'hybrid']],
  ['true', '', 'classify_member', ['in_room', 'hybrid']],
  ['true', 'discipline', '', ['in_room', 'hybrid', 'online']],
])('the review is offered as the rulings allow: %s, %s, %s', (allowed, barred, paper, modes) => {
  const rules: Record<string, string> = {
    'online.secret_ballot_allowed': allowed,
    'online.barred_contents': barred,
    'online.paper_only': paper,
  };
  expect(reviewModes((key) => rules[key] ?? '')).toEqual(modes);
});
