/**
 * Acceptance of a new key of the upper committee that its old key did not sign: the installation's
 * signed statement, which this device's owner confirms. As `server/base/key_succession.py` has it.
 * The owner also confirms the key of another committee, to which a session reports after a move.
 */
import { get } from '$lib/api/client';
import type { Installation, KeyAcceptance, SigningKey } from '$lib/api/types';
import { PLACE, pin, repin, type Pins } from './pins';
import { predecessors, successors } from './key-rotation';
import * as storage from './storage';
import { verifier, type Verifier } from './verifier';

export interface PendingKeyChange {
  /** The last of the installation's words that lead there; none for another committee. */
  word?: KeyAcceptance;
  /** The name of that other committee. */
  committee?: string;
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
  if (announced.other_witnesses?.includes((await verifier(pins.witness)).keyId)) {
    const { spki } = witness;
    return { committee: announced.witness_name, spki, keys: [await verifier(spki)] };
  }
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
export async function confirmKeyChange(
  shown: PendingKeyChange,
  session: string,
): Promise<Installation> {
  const announced = await get(`/api/installation?session=${session}`);
  // A private window without storage trusts what this visit is told.
  const pins = await pin(announced).catch(() => null);
  const found = pins && (await pendingKeyChange(pins, announced));
  // Not what was shown, if meanwhile yet another key has come.
  if (pins && found?.spki === shown.spki)
    await (found.word ? repin(shown.spki) : pinCommittee(pins, shown.spki));
  return announced;
}

/** The pins for the announced committee, if this device has trusted it before. */
export async function withKnownCommittee(pins: Pins, announced: Installation): Promise<Pins> {
  const { witness } = announced;
  const changes = witness ? [...witness.rotations, ...(witness.acceptances ?? [])] : [];
  // This only selects a pinned key; `pin` verifies the way from it to the announced one.
  const line = [witness?.spki, ...changes.map((one) => one.former)];
  const known = pins.others?.find((key) => line.includes(key));
  if (!known) return pins;
  await pinCommittee(pins, known);
  return pin(announced);
}

/** Makes this committee the one that `witness` names, and keeps the last one among the others. */
function pinCommittee(pins: Pins, witness: string) {
  const others = [...(pins.others ?? []), pins.witness].filter((key) => key && key !== witness);
  return storage.write('pins', PLACE, { ...pins, witness, others });
}
