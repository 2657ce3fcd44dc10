/**
 * The statements that a device signs: ballots and check-ins, each naming the log head it has seen.
 */
import type { BallotStatement, CheckInStatement, Motion, SessionView } from '$lib/api/types';
import { sign, type DeviceKey } from './keys';
import { statementHash, type Json } from '$lib/api/canonical';
import type { Seen } from './chain';

interface Signed<S> {
  statement: S;
  signature: string;
  /** Hash of the statement: for a ballot, its receipt. */
  hash: string;
}

/** Above every ballot of this member, on this device or another. */
export const nextCounter = (view: SessionView, key: DeviceKey): number =>
  Math.max(key.counter, view.my_counter) + 1;

/** Hash of this member's last ballot in the session, on this device or another. */
export function previousBallot(view: SessionView, key: DeviceKey): string | null {
  // Confirmed here a moment ago, while the view still shows the time before.
  if (key.previous && key.previous.seq > view.head.seq) return key.previous.hash;
  return view.my_last_ballot ?? null;
}

/** `choice` is an open ballot's choice, or the hash of an encrypted ballot. */
export function ballotStatement<C extends string>(
  installation: string,
  view: SessionView,
  motion: Motion,
  choice: C,
  key: DeviceKey,
  seen: Seen,
): Omit<BallotStatement, 'choice'> & { choice: C } {
  if (!view.me) throw new Error('an officer has no ballot');
  return {
    purpose: 'ballot',
    installation,
    session: view.id,
    motion: motion.id,
    motion_hash: motion.hash,
    rule_version: motion.rule_version,
    choice,
    member: view.me,
    device: key.keyId,
    counter: nextCounter(view, key),
    previous: previousBallot(view, key),
    seen_seq: seen.seq,
    seen_head: seen.hash,
  };
}

export function checkInStatement(
  installation: string,
  view: SessionView,
  key: DeviceKey,
  seen: Seen,
): CheckInStatement {
  if (!view.me) throw new Error('an officer does not check in');
  return {
    purpose: 'check-in',
    installation,
    session: view.id,
    member: view.me,
    device: key.keyId,
    counter: nextCounter(view, key),
    seen_seq: seen.seq,
    seen_head: seen.hash,
  };
}

export async function signStatement<S extends object>(
  key: DeviceKey,
  statement: S,
): Promise<Signed<S>> {
  const json = statement as unknown as Json;
  const [signature, hash] = await Promise.all([sign(key, json), statementHash(json)]);
  return { statement, signature, hash };
}
