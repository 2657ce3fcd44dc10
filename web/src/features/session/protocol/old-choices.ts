/** Erases how anybody voted from this device, which others may share. */
import type { Item } from './outbox.svelte';
import type { Receipt } from './receipts';
import { removeWhere } from './storage';

/** Until after the next month's session, at which a member can still object. */
const KEPT_MS = 6 * 7 * 24 * 3_600_000;

const isOld = ({ kept }: { kept: number }) => Date.now() - kept > KEPT_MS;

/** The receipt of a secret ballot stays, because it holds no choice. */
export async function eraseOldChoices(): Promise<void> {
  await removeWhere<Receipt>('receipts', (one) => one.choice !== 'secret' && isOld(one));
  await removeWhere<Item>('outbox', (one) => one.name === 'cast-ballot' && isOld(one));
}
