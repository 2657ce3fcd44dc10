/**
 * Acceptance of a new key of the upper committee that its old key did not sign: the installation's
 * signed statement, which this device's owner confirms. As `server/base/key_succession.py` has it.
 */
import { get } from '$lib/api/client';
import type { Installation, KeyAcceptance, SigningKey } from '$lib/api/types';
import { pin, repin, type Pins } from './pins';
import { predecessors, successors } from './key-rotation';
import { verifier, type Verifier } from './verifier';

export interface PendingKeyChange {
  /** The last of the installation's words that lead there. */
  word: KeyAcceptance;
  /** What the committee signs by now, and reads out. */
  spki: string;
  /** After the key that is known, in order; the last one signs now. */
  keys: Verifier[];
}

async function vouched(
  key: string,
  announced: SigningKey,
  seals: readonly Verifier[],
): Promise<KeyAcceptance | undefined> {
  for (const one of announced.acceptances ?? []) {
    if (one.former !== key || one.spki === key) continue;
    const { installation, former, spki, time, by } = one;
    const said = { purpose: 'key-acceptance', installation, former, spki, time, by };
    const seal = seals.find((each) => each.keyId === one.key_id);
    if (seal && (await seal.verify(said, one.signature))) return one;
  }
  return undefined;
}

/** What leads from the pinned key to the one that signs now and waits for its owner's word. */
export async function pendingKeyChange(
  pins: Pins,
  announced: Installation,
): Promise<PendingKeyChange | null> {
  const { witness } = announced;
  if (!witness || !pins.witness || pins.witness === witness.spki) return null;
  const before = await predecessors(pins.seal, announced.seal.rotations);
  const seals = await Promise.all([pins.seal, ...before].map(verifier));
  const way: string[] = [];
  let [word, at]: [KeyAcceptance | undefined, string] = [undefined, pins.witness];
  while (at !== witness.spki) {
    const step = await vouched(at, witness, seals);
    const next: string | undefined = step?.spki ?? (await successors(at, witness.rotations))[0];
    if (!next || next === pins.witness || way.includes(next)) return null;
    word = step ?? word;
    way.push((at = next));
  }
  return word ? { word, spki: at, keys: await Promise.all(way.map(verifier)) } : null;
}

/** The owner has compared the fingerprint: from now on this device holds the server to that key. */
export async function confirmKeyChange(shown: PendingKeyChange): Promise<Installation> {
  const announced = await get('/api/installation');
  // A private window without storage trusts what this visit is told.
  const pins = await pin(announced).catch(() => null);
  const found = pins && (await pendingKeyChange(pins, announced));
  // Not what was shown, if meanwhile yet another key has come.
  if (found?.spki === shown.spki) await repin(shown.spki);
  return announced;
}
