import 'fake-indexeddb/auto';
import { beforeEach, vi } from 'vitest';
import { seeded } from './seeded';

// Retries are scattered at random, also in LiveKit's client.
beforeEach(({ task }) => {
  const random = seeded(task.name);
  Math.random = () => Buffer.from(random(4)).readUInt32BE() / 2 ** 32;
});

// Vitest waits only one second for a condition, which is too short on a busy machine.
const { waitFor } = vi;
vi.waitFor = (check, options) =>
  waitFor(check, typeof options === 'number' ? options : { timeout: 60_000, ...options });
