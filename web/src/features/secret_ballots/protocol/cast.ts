/** Sends an encrypted ballot through the chain of signed ballots. */
import type { Motion } from '$lib/api/types';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { receiptOf } from '$features/session/protocol/receipts';
import { keepBallot, signBallot } from '$features/session/protocol/signed-commands';
import type { Checked } from './check';
import type { Encrypted } from './client';
import { acknowledged } from './own-ballot';

/**
 * Resolves once the encrypted ballot is kept on this device. The outbox then sends these same bytes
 * until they are answered, also after a reload.
 */
export async function castSecretBallot(
  live: LiveSession,
  installation: string,
  motion: Motion,
  { box, motionHash }: Checked,
  { ballot, hash }: Encrypted,
) {
  const earlier = acknowledged(await receiptOf(live.account, live.session, motion));
  const signed = await signBallot(live, installation, { ...motion, hash: motionHash }, hash);
  const { statement, signature } = signed;
  const item = {
    ...live.outbox.item('cast-ballot', { ballot, statement, signature }),
    path: `boxes/${box}/ballots`,
  };
  return keepBallot(live, motion, item, {
    choice: 'secret',
    hash: signed.hash,
    encrypted: { box, hash, earlier },
  });
}
