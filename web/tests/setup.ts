import 'fake-indexeddb/auto';
import { runInThisContext } from 'node:vm';
import { beforeEach, vi } from 'vitest';
import { seeded } from './seeded';

// That of happy-dom cannot copy a CryptoKey into storage, as Node's and a browser's can.
globalThis.structuredClone = runInThisContext('structuredClone') as typeof structuredClone;

// Retries are scattered at random, also in LiveKit's client.
beforeEach(({ task }) => {
  const random = seeded(task.name);
  Math.random = () => Buffer.from(random(4)).readUInt32BE() / 2 ** 32;
});

// Vitest waits only one second for a condition, which is too short on a busy machine.
const { waitFor } = vi;
vi.waitFor = (check, options) =>
  waitFor(check, typeof options === 'number' ? options : { timeout: 60_000, ...options });
