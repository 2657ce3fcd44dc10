/** The two commands that a member's device signs: check-in and ballot. */
import { ApiError } from '$lib/api/client';
import type { Ack, Choice, Motion } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { loadWithRetry } from '$lib/browser/lazy-load';
import { errors } from '$texts/vi/errors';
import { vote } from '$texts/vi/vote';
import { ballotStatement, checkInStatement, signStatement } from './ballot';
import { certifiedKey, saveKey, type DeviceKey } from './keys';
import type { LiveSession } from './live.svelte';
import type { Item } from './outbox.svelte';
import { entryOf, type Receipt } from './receipts';

/** The log must have been seen before anything can be signed over it. */
export class LogNotLoaded extends Error {}

const t = texts(errors);

/** Nothing is signed over a history that has changed. */
export function requireIntactLog(live: Pick<LiveSession, 'broken'>) {
  if (live.broken) throw new ApiError('history_changed', t('historyChanged'), 400);
}

/** The counter is kept before the signature leaves, so that it can never be used twice. */
async function counted(key: DeviceKey, counter: number): Promise<void> {
  await saveKey({ ...key, counter });
}

export async function checkIn(
  live: LiveSession,
  installation: string,
  inRoom?: boolean,
): Promise<Ack> {
  requireIntactLog(live);
  const { view, seen } = live;
  if (!view || !seen) throw new LogNotLoaded();
  return live.outbox.give('check-in', async () => {
    const key = await certifiedKey(live.session, live.account, view.my_keys);
    const statement = checkInStatement(installation, view, key, seen);
    await counted(key, statement.counter);
    const { signature } = await signStatement(key, statement);
    return { statement, signature, in_room: inRoom };
  });
}

/** The next statement in this member's chain of ballots, open and secret alike. */
export async function signBallot(
  live: LiveSession,
  installation: string,
  motion: Motion,
  choice: string,
) {
  requireIntactLog(live);
  const { view, seen } = live;
  if (!view || !seen) throw new LogNotLoaded();
  if (motion.draft) {
    const { showsVotedText } = await loadWithRetry(() => import('./draft'));
    const shown = await showsVotedText(view, motion);
    if (!shown) throw new ApiError('other_text', texts(vote)('otherText'), 400);
  }
  const key = await certifiedKey(live.session, live.account, view.my_keys);
  const statement = ballotStatement(installation, view, motion, choice, key, seen);
  await counted(key, statement.counter);
  return signStatement(key, statement);
}

export interface Cast {
  receipt: Receipt;
  sent: Promise<Ack>;
}

/** Resolves once the ballot is kept on this device; `sent` once it is in the log. */
export async function keepBallot(
  live: LiveSession,
  motion: Motion,
  item: Item,
  ballot: Pick<Receipt, 'choice' | 'hash' | 'encrypted'>,
): Promise<Cast> {
  const receipt: Receipt = {
    account: live.account,
    session: live.session,
    motion: motion.id,
    attempt: motion.attempt,
    command_id: item.command_id,
    text: motion.text,
    ...ballot,
    kept: item.kept,
    ack: null,
    refused: '',
  };
  // A receipt whose ballot was lost would say that it is on its way.
  await live.outbox.keep(item, entryOf(receipt));
  return { receipt, sent: live.outbox.send(item) };
}

export async function castBallot(
  live: LiveSession,
  installation: string,
  motion: Motion,
  choice: Choice,
): Promise<Cast> {
  const { statement, signature, hash } = await signBallot(live, installation, motion, choice);
  const item = live.outbox.item('cast-ballot', { ballot: statement, signature });
  return keepBallot(live, motion, item, { choice, hash });
}
