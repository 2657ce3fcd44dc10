import { expect, test } from 'vitest';
import { minutesLeft } from '../src/features/recordings/retention/disk-space';

test('the chair is told how long the disk lasts once that is short', () => {
  const told = [40e9, 5e9, 1e8, 0].map((free) => minutesLeft(free, 25));
  expect(told).toEqual([null, 50, 0, null]);
});
