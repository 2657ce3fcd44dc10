/** What a phone checks of a box before it shows the slip, so that no key can be substituted. */
import { get } from '$lib/api/client';
import { self } from '$lib/state/me.svelte';
import type { Terms } from '../belenios/election';
import { preload, work } from './client';
import { fetchChecked, type Entries, type Live } from './entries';
import type { Slip } from './slip';
import { insist, textHash } from './trust';

const FORMAT = 'belenios/1';

/** A box as the verified log describes it. */
export interface Requested {
  box: string;
  board: string[];
  terms: Terms;
}

export interface Checked {
  box: string;
  election: string;
  /** The one to draw: the election was derived from it. */
  slip: Slip;
  motionHash: string;
}

export const boxUrl = ({ session }: Live, box: string) =>
  `/api/sessions/${session}/boxes/${box}` as const;

/** The box that the view names for this motion, with its entries and its status. */
export async function fetchBox(live: Live, motionId: string) {
  const motion = live.view?.motions.find((one) => one.id === motionId);
  insist(motion?.box && self.installation, 'log', 'no box');
  const [box, installation] = [motion.box.id, self.installation.id];
  const [entries, status] = await fetchChecked(live, () => get(boxUrl(live, box)));
  const request = entries.some('box-requested').find((one) => one.box === box);
  insist(request?.motion === motionId, 'log', 'no request');
  const { attempt, slip, board, format } = request;
  insist(format === FORMAT && new Set(board).size === board.length, 'key', 'request');
  const terms: Terms = {
    installation,
    session: live.session,
    motion: motionId,
    motionHash: motion.hash,
    attempt,
    slip,
    size: board.length,
  };
  return { requested: { box, board, terms } satisfies Requested, entries, status };
}

/** The fields of every statement that a trustee signs. */
export function statementOf({ box, terms }: Requested, trustee: string, device: string) {
  const { installation, session, motion } = terms;
  return { installation, session, motion, box, trustee, device };
}

export const keyFields = async (election: string, trustees: string) => ({
  purpose: 'box-key',
  election: await textHash(election),
  trustees: await textHash(trustees),
});

/** The election, if it is the one that slip and trustees give and every trustee has signed it. */
export async function signedElection(live: Live, requested: Requested, entries: Entries) {
  const keyed = entries.some('box-keyed').find((one) => one.box === requested.box);
  insist(keyed, 'log', 'no key');
  const fields = await keyFields(keyed.election, keyed.trustees);
  const signedBy = async (trustee: string) => {
    const signed = keyed.signatures.find((one) => one.trustee === trustee);
    if (!signed) return false;
    const { device, signature } = signed;
    const statement = { ...fields, ...statementOf(requested, trustee, device) };
    if (trustee === 'cell') return live.log?.seal.verify(statement, signature);
    if (trustee !== 'committee') return entries.signedBy(trustee, statement, signature, keyed.seq);
    return (await live.log?.committee(device))?.verify(statement, signature);
  };
  for (const trustee of ['cell', 'committee', ...requested.board]) {
    insist(await signedBy(trustee), 'key', `signature of ${trustee}`);
  }
  const derived = await work('election', [requested.terms, keyed.trustees]);
  insist(keyed.election === derived, 'key', 'election');
  return derived;
}

/** Rejects with the code `box_untrusted` if the slip must not be shown. */
export async function checkElection(live: Live, motionId: string): Promise<Checked> {
  preload();
  const { requested, entries } = await fetchBox(live, motionId);
  const election = await signedElection(live, requested, entries);
  // While the voter reads. If it fails, so does the ballot, which says so.
  work('warm', [election]).catch(() => {});
  const { slip, motionHash } = requested.terms;
  return { box: requested.box, election, slip, motionHash };
}

/** The hash of each voter's counted ballot, as the log has it after the close. */
export async function countedBallots(live: Live, motionId: string): Promise<Map<string, string>> {
  const { requested, entries } = await fetchBox(live, motionId);
  const closed = entries.some('box-closed').find((one) => one.box === requested.box);
  insist(closed, 'log', 'not closed');
  return new Map(closed.counted);
}
