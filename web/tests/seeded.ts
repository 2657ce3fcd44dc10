/** Random bytes from a seed. */
import { createHash } from 'node:crypto';
import type { Random } from '$features/secret_ballots/belenios/group';

export function seeded(seed: string): Random {
  let drawn = 0;
  return (outputLength) =>
    new Uint8Array(createHash('shake256', { outputLength }).update(`${seed} ${drawn++}`).digest());
}
