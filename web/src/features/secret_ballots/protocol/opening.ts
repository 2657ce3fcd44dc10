/** A board phone's part in the count: it checks the ballots, adds them up, and decrypts one sum. */
import { get, post } from '$lib/api/client';
import { sign } from '$features/session/protocol/keys';
import { boxUrl, fetchBox, signedElection, statementOf, type Requested } from './check';
import { preload, work } from './client';
import { fetchChecked, type Entries, type Entry, type Live } from './entries';
import { PartElsewhere, deviceKey, placeOf } from './key-rounds';
import { changePart, readPart, type Part } from './parts';
import { insist, textHash } from './trust';

/** Fewer ballots would say too much about each. */
const FEWEST = 3;

export interface Sum {
  requested: Requested;
  election: string;
  /** The encrypted sum, as this device added it up. */
  tally: string;
  voters: string[];
  /** Could have voted and did not. */
  silent: string[];
}

/** Each voter's last ballot, in the log's order, after checking every ballot that was sent. */
async function lastBallots(
  { terms }: Requested,
  entries: Entries,
  opened: Entry<'vote-opened'>,
  closed: Entry<'box-closed'>,
) {
  const eligible = new Set([...opened.base, ...opened.if_voting]);
  const owners = new Map<string, string>();
  const last = new Map<string, Entry<'box-ballot'>>();
  for (const entry of entries.all('box-ballot', closed.seq)) {
    if (entry.motion !== terms.motion) continue;
    const { ballot, credential, seq } = entry;
    const { member, seen_seq } = ballot;
    const forThisVote =
      ballot.purpose === 'ballot' &&
      ballot.installation === terms.installation &&
      ballot.session === terms.session &&
      ballot.motion === terms.motion &&
      ballot.motion_hash === terms.motionHash &&
      entries.hashAt(seen_seq) === ballot.seen_head;
    insist(forThisVote, 'ballots', 'statement');
    insist(opened.seq <= seen_seq && seen_seq < seq && seq < closed.seq, 'ballots', 'time');
    insist(eligible.has(member), 'ballots', 'eligibility');
    insist(await entries.signedBy(member, ballot, entry.signature, seq), 'ballots', 'signature');
    insist(ballot.counter > (last.get(member)?.ballot.counter ?? 0), 'ballots', 'order');
    insist((owners.get(credential) ?? member) === member, 'ballots', 'credential');
    owners.set(credential, member);
    last.delete(member);
    last.set(member, entry);
  }
  return [...last.values()];
}

/** Adds up the closed box from the signed ballots: a sum that the server made is never taken. */
export async function addUpBox(
  live: Live,
  motion: string,
  onProgress?: (done: number) => void,
): Promise<Sum> {
  preload();
  const { requested, entries: ofKey } = await fetchBox(live, motion);
  const { box } = requested;
  const [election, [entries, { ballots }]] = await Promise.all([
    signedElection(live, requested, ofKey),
    fetchChecked(live, () => get(`${boxUrl(live, box)}/ballots`)),
  ]);
  const opened = entries.some('vote-opened').find((one) => one.box === box);
  const closed = entries.some('box-closed').find((one) => one.box === box);
  insist(opened && closed, 'log', 'not closed');
  const voided = entries.all('vote-voided', Infinity).some((one) => one.motion === motion);
  insist(!voided, 'log', 'void');

  const last = await lastBallots(requested, entries, opened, closed);
  const listed = last.map(({ ballot }) => [ballot.member, ballot.choice]);
  insist(JSON.stringify(listed) === JSON.stringify(closed.counted), 'ballots', 'counted');
  insist(last.length >= Math.max(FEWEST, opened.needed), 'few', 'minimum');
  const texts = [];
  for (const { ballot, credential } of last) {
    const text = ballots[ballot.choice];
    insist(text && (await textHash(text)) === ballot.choice, 'ballots', 'ballot');
    const inside = JSON.parse(text) as { credential: string };
    insist(inside.credential === credential, 'ballots', 'credential');
    texts.push(text);
  }
  const tally = await work('addUp', [election, texts], onProgress);
  const voters = last.map(({ ballot }) => ballot.member);
  const silent = opened.base.filter((person) => !voters.includes(person));
  return { requested, election, tally, voters, silent };
}

/** Decrypts the sum. The share takes the key's place on the disk before it leaves the device. */
export async function decryptOnce(live: Live, { requested, election, tally }: Sum) {
  const place = placeOf(live, requested.box);
  const hash = await textHash(tally);
  let part = await readPart(place);
  if (part?.rounds?.key) {
    insist(part.rounds.signed?.election === election, 'key', 'another election');
    const text = await work('share', [election, tally, part.rounds.key.secret]);
    part = await changePart(place, (kept): Part | undefined =>
      kept?.rounds ? { ...kept, rounds: undefined, share: { tally: hash, text } } : kept,
    );
  }
  if (!part?.share) throw new PartElsewhere();
  insist(part.share.tally === hash, 'twice', 'second sum');
}

/** Sends the share that `decryptOnce` kept; may be repeated. */
export async function sendShare(live: Live, requested: Requested) {
  const kept = (await readPart(placeOf(live, requested.box)))?.share;
  if (!kept) throw new PartElsewhere();
  const key = await deviceKey(live);
  const signature = await sign(key, {
    purpose: 'box-share',
    ...statementOf(requested, live.view!.me!, key.keyId),
    tally: kept.tally,
    share: await textHash(kept.text),
  });
  const body = { share: kept.text, tally: kept.tally, device: key.keyId, signature };
  await post(`${boxUrl(live, requested.box)}/shares`, body);
}
