/** Ballot receipts stored on this device. */
import type { ApiError } from '$lib/api/client';
import type { Ack, Choice, Motion } from '$lib/api/types';
import * as storage from './storage';
import { saveKey, storedKey } from './keys';
import type { Item } from './outbox.svelte';

export interface Receipt {
  account: string;
  session: string;
  motion: string;
  attempt: number;
  command_id: string;
  text: string;
  choice: Choice | 'secret';
  /** Of a secret ballot: its box, its hash, and that of the acknowledged one which it replaces. */
  encrypted?: { box: string; hash: string; earlier?: string };
  /** Hash of the signed statement. */
  hash: string;
  /** When it was kept on this device, in milliseconds. */
  kept: number;
  /** The server's signed acknowledgement, once the ballot is in the log. */
  ack: Ack | null;
  refused: string;
}

const place = (of: Pick<Receipt, 'account' | 'session' | 'motion' | 'attempt'>) =>
  `${of.account}/${of.session}/${of.motion}/${of.attempt}`;

export const entryOf = (receipt: Receipt): storage.Entry => ({
  store: 'receipts',
  key: place(receipt),
  value: receipt,
});

export const saveReceipt = (receipt: Receipt): Promise<void> =>
  storage.writeTogether(entryOf(receipt));

export const receiptOf = (
  account: string,
  session: string,
  motion: Pick<Motion, 'id' | 'attempt'>,
): Promise<Receipt | undefined> =>
  storage.read<Receipt>(
    'receipts',
    place({ account, session, motion: motion.id, attempt: motion.attempt }),
  );

export async function receiptsOf(account: string, session: string): Promise<Receipt[]> {
  const all = await storage.readAll<Receipt>('receipts');
  return all
    .filter((one) => one.account === account && one.session === session)
    .sort((a, b) => a.kept - b.kept);
}

/**
 * The ballot that counts, if it is a later one than this device knows of: sent from another device
 * of the same member, or without a hash: by telephone, or a raised hand entered for them.
 */
export function sentElsewhere(motion: Motion, known: Receipt | null | undefined): Receipt | null {
  const {
    my_choice: choice,
    my_ballot_hash: hash,
    my_ballot_seq: seq,
    my_ballot_at: time,
  } = motion;
  if (!choice || !seq || !time) return null;
  if (known && (known.ack?.seq ?? (known.refused ? 0 : Infinity)) >= seq) return null;
  const { id, attempt, text } = motion;
  const ack = { seq, time } as Ack;
  const rest = { account: '', session: '', command_id: '', refused: '', kept: Date.parse(time) };
  return { ...rest, motion: id, attempt, text, choice, hash: hash ?? '', ack };
}

/** A ballot's command has ended, perhaps one that an earlier page had sent. */
export async function settle(item: Item, ack: Ack | null, why?: ApiError): Promise<void> {
  if (item.name !== 'cast-ballot') return;
  const all = await receiptsOf(item.account, item.session);
  const receipt = all.find((one) => one.command_id === item.command_id);
  if (!receipt) return;
  await saveReceipt({ ...receipt, ack, refused: ack ? '' : (why?.message ?? '') });
  const key = await storedKey(item.session, item.account);
  if (ack && key && ack.seq > (key.previous?.seq ?? 0)) {
    await saveKey({ ...key, previous: { hash: receipt.hash, seq: ack.seq } });
  }
}
