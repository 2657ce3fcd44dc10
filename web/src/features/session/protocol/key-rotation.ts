/**
 * Verifies key rotations, each signed by the old key and the new, as `voting/succession.py` does.
 */
import type { SigningKey } from '$lib/api/types';
import { verifier } from './verifier';

export type Rotation = SigningKey['rotations'][number];

async function lawful(change: Rotation): Promise<boolean> {
  const { installation, former, spki, time } = change;
  const said = { purpose: 'key-rotation', installation, former, spki, time };
  try {
    const [old, next] = await Promise.all([verifier(former), verifier(spki)]);
    return (
      former !== spki &&
      (await old.verify(said, change.signature)) &&
      (await next.verify(said, change.proof))
    );
  } catch {
    return false;
  }
}

async function chain(
  key: string,
  changes: readonly Rotation[],
  from: 'former' | 'spki',
  to: 'former' | 'spki',
): Promise<string[]> {
  const way = [key];
  for (;;) {
    const last = way[way.length - 1];
    const next = changes.find((one) => one[from] === last && !way.includes(one[to]));
    if (!next || !(await lawful(next))) return way.slice(1);
    way.push(next[to]);
  }
}

/** The keys after `key`, in order. */
export const successors = (key: string, changes: readonly Rotation[]): Promise<string[]> =>
  chain(key, changes, 'former', 'spki');

/** The keys that passed to `key`, the latest first. */
export const predecessors = (key: string, changes: readonly Rotation[]): Promise<string[]> =>
  chain(key, changes, 'spki', 'former');
