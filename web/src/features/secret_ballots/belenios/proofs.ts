/** Schnorr proofs: of knowing a private key, and as signatures. */
import {
  G,
  GROUP,
  demand,
  hashToScalar,
  modQ,
  power,
  publicPower,
  randomScalar,
  readPoint,
  readScalar,
  writePoint,
  type Point,
  type Random,
} from './group';

export interface Proof {
  challenge: string;
  response: string;
}

export interface Signed {
  message: string;
  signature: Proof;
}

export interface TrusteeKey {
  pok: Proof;
  public_key: string;
  signature?: Proof;
}

export const proof = (challenge: bigint, response: bigint): Proof => ({
  challenge: String(modQ(challenge)),
  response: String(modQ(response)),
});

/** The challenge is the hash of `prefix`, a bar and the commitment. */
export function prove(prefix: string, secret: bigint, random: Random): Proof {
  const w = randomScalar(random);
  const challenge = hashToScalar(`${prefix}|${writePoint(power(G, w))}`);
  return proof(challenge, w - secret * challenge);
}

function check(prefix: string, key: Point, given: Proof | undefined, what: string) {
  demand(given, what);
  const challenge = readScalar(given.challenge);
  const commitment = publicPower(G, readScalar(given.response)).add(publicPower(key, challenge));
  demand(challenge === hashToScalar(`${prefix}|${writePoint(commitment)}`), what);
}

export const sign = (key: bigint, message: string, random: Random): Signed => ({
  message,
  signature: prove(`sigmsg|${message}`, key, random),
});

export const checkSignature = (key: Point, message: string, signature: Proof | undefined) =>
  check(`sigmsg|${message}`, key, signature, 'signature');

export function trusteeKey(secret: bigint, random: Random): TrusteeKey {
  const key = writePoint(power(G, secret));
  return { pok: prove(`pok|${GROUP}|${key}`, secret, random), public_key: key };
}

/** Without this proof, a trustee could choose a key that cancels the others'. */
export function checkTrusteeKey({ pok, public_key }: TrusteeKey): Point {
  const key = readPoint(public_key);
  demand(!key.is0(), 'key');
  check(`pok|${GROUP}|${public_key}`, key, pok, 'proof of knowledge');
  return key;
}
