import { expect, test } from 'vitest';
import { fillPoints } from '../src/features/notebook/score/fill';

const criteria = [
  { key: 'a', most: 2 },
  { key: 'b', most: 5 },
  { key: 'c', most: 10 },
];

test('a level gives each criterion its share in whole points', () => {
  expect(fillPoints(criteria, 'full', {}, {})).toEqual({ a: 2, b: 5, c: 10 });
  expect(fillPoints(criteria, 'most', {}, {})).toEqual({ a: 2, b: 4, c: 8 });
});

test('another level replaces filled points, but not typed ones', () => {
  const first = fillPoints(criteria, 'full', { a: 0 }, {});
  expect(fillPoints(criteria, 'half', { ...first, a: 0, b: 4 }, first)).toEqual({ c: 5 });
});
