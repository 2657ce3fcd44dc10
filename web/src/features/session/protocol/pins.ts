/**
 * Key pinning: the installation's public keys as this device first saw them. Other keys replace
 * them only when those before signed for it: whatever other keys sign is shown as a changed
 * history.
 */
import type { Installation } from '$lib/api/types';
import { loadWithRetry } from '$lib/browser/lazy-load';
import * as storage from './storage';
import type { Rotation } from './key-rotation';

export interface Pins {
  installation: string;
  demo: boolean;
  /** base64url SPKI of the installation's key, and of the upper committee's once there is one. */
  seal: string;
  witness: string | null;
  /** The committee's keys before one that this device's owner took by its fingerprint. */
  former?: string[];
  /** The keys of other committees that this device trusts, after a move or in a second cell. */
  others?: string[];
}

/** One web address is one installation, whatever id it now says it has. */
export const PLACE = 'installation';

/** What this device trusts after hearing this installation; throws when the disk cannot be used. */
export async function pin(announced: Installation): Promise<Pins> {
  const kept = await storage.read<Pins>('pins', PLACE);
  const merged = await trusted(kept, announced);
  if (JSON.stringify(merged) !== JSON.stringify(kept)) await storage.write('pins', PLACE, merged);
  return merged;
}

/** Holds the upper committee to another key, as the owner decided; what the old one signed stands. */
export async function repin(witness: string): Promise<void> {
  const kept = await storage.read<Pins>('pins', PLACE);
  if (!kept?.witness || kept.witness === witness) return;
  await storage.write('pins', PLACE, {
    ...kept,
    witness,
    former: [...(kept.former ?? []), kept.witness],
  });
}

/**
 * The first keys stay, or those to which they passed. A demo begun anew has new keys, and nothing
 * there is worth guarding.
 */
export async function trusted(kept: Pins | undefined, announced: Installation): Promise<Pins> {
  const fresh: Pins = {
    installation: announced.id,
    demo: announced.demo,
    seal: announced.seal.spki,
    witness: announced.witness?.spki ?? null,
  };
  if (!kept || (kept.demo && announced.demo && kept.installation !== announced.id)) return fresh;
  const own = announced.seal.rotations.filter((one) => one.installation === kept.installation);
  const seal = await newest(kept.seal, own);
  if (!kept.witness) return { ...kept, seal, witness: fresh.witness };
  return { ...kept, seal, witness: await newest(kept.witness, announced.witness?.rotations ?? []) };
}

/** Keys change seldom: who has met no change does not fetch the code that follows one. */
async function newest(key: string, changes: readonly Rotation[]): Promise<string> {
  if (!changes.length) return key;
  const { successors } = await loadWithRetry(() => import('./key-rotation'));
  return (await successors(key, changes)).at(-1) ?? key;
}
