/** A board phone's answers in the rounds that make a box's key. Each is stored before it is sent. */
import { post } from '$lib/api/client';
import type { ResponseOf } from '$lib/api/routes';
import { certifiedKey, sign } from '$features/session/protocol/keys';
import { boxUrl, keyFields, statementOf, type Requested } from './check';
import { work } from './client';
import type { Live } from './entries';
import { heldParts } from './left-behind';
import { changePart, erasePart, readPart, type Place, type Rounds } from './parts';
import { insist } from './trust';

export type Status = ResponseOf<'get', ReturnType<typeof boxUrl>>;

/** Another device of this member has taken the seat, or this one has erased its part. */
export class PartElsewhere extends Error {}

export const placeOf = ({ account, session }: Live, box: string): Place => ({
  account,
  session,
  box,
});

export const deviceKey = (live: Live) =>
  certifiedKey(live.session, live.account, live.view?.my_keys);

/** Keeps `made` unless another tab was first, and returns what is kept. */
async function keep<Round extends keyof Rounds>(place: Place, round: Round, made: Rounds[Round]) {
  const part = await changePart(
    place,
    (kept) => kept?.rounds && { ...kept, rounds: { [round]: made, ...kept.rounds } },
  );
  if (!part?.rounds) throw new PartElsewhere();
  return part.rounds[round]!;
}

async function begin(live: Live, { box, board }: Requested): Promise<Rounds | undefined> {
  // A device that could not sign at the end must not take the seat.
  await deviceKey(live);
  const place = placeOf(live, box);
  const rounds = await work('cert', [board.indexOf(live.view!.me!), board.length]);
  heldParts().value = true;
  const made = { ...place, made: Date.now(), seq: live.seen!.seq, rounds };
  return (await changePart(place, (kept) => kept ?? made))?.rounds;
}

async function answer(live: Live, requested: Requested, rounds: Rounds, status: Status) {
  const place = placeOf(live, requested.box);
  const { seat, polynomial, key } = rounds;
  if (status.round === 'cert') return { payload: rounds.cert };
  if (status.round === 'polynomial') {
    const { certs } = status;
    const made = polynomial ?? { certs, text: await work('polynomial', [seat, certs]) };
    return { payload: (await keep(place, 'polynomial', made)).text };
  }
  insist(polynomial, 'key', 'round skipped');
  if (status.round === 'verification_key') {
    const made =
      key ?? (await work('verificationKey', [seat, polynomial.certs, status.polynomials]));
    return { payload: (await keep(place, 'key', made)).text };
  }
  const { election, trustees } = status;
  insist(key && election && trustees, 'key', 'round skipped');
  await work('checkKey', [seat, key.secret, requested.terms, election, trustees]);
  const signed = await keep(place, 'signed', { election, trustees });
  insist(signed.election === election && signed.trustees === trustees, 'key', 'second election');
  const device = await deviceKey(live);
  const statement = {
    ...(await keyFields(election, trustees)),
    ...statementOf(requested, live.view!.me!, device.keyId),
  };
  return { payload: await sign(device, statement), device: device.keyId };
}

/** Answers the round at hand and returns the next status, or null if nothing is owed now. */
export async function answerRound(live: Live, requested: Requested, status: Status) {
  const { round, certs, waiting } = status;
  if (round === 'done') return null;
  const place = placeOf(live, requested.box);
  const owed = waiting.includes(live.view!.me!);
  const rounds =
    (await readPart(place))?.rounds ??
    (owed && round === 'cert' ? await begin(live, requested) : undefined);
  if (!rounds) throw new PartElsewhere();
  if (round !== 'cert' && certs[rounds.seat.index] !== rounds.cert) {
    await erasePart(place);
    throw new PartElsewhere();
  }
  if (!owed) return null;
  const body = { round, ...(await answer(live, requested, rounds, status)) };
  return post(`${boxUrl(live, requested.box)}/key`, body);
}
