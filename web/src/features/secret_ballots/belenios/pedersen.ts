/** A board member's rounds of the Pedersen key generation. All derive from the member's seed. */
import { receive, send } from './channel';
import { coefexpsOf, makeElection, readTrustees, threshold, type Terms } from './election';
import {
  G,
  GROUP,
  IDENTITY,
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
import {
  checkSignature,
  checkTrusteeKey,
  sign,
  trusteeKey,
  type Proof,
  type Signed,
} from './proofs';

/** A member's place on the board; `index` counts from 0. */
export interface Seat {
  seed: string;
  index: number;
  size: number;
}

interface Polynomial {
  polynomial: string;
  secrets: string[];
  coefexps: Signed;
  signature: Proof;
}

const signingKey = ({ seed }: Seat) => hashToScalar(`sk|${seed}`);
const decryptionKey = ({ seed }: Seat) => hashToScalar(`dk|${seed}`);

const certMessage = (index: number, size: number, verification: string, encryption: string) =>
  JSON.stringify({
    context: { group: GROUP, size, threshold: threshold(size), index: index + 1 },
    verification,
    encryption,
  });

const ownCertMessage = (seat: Seat) =>
  certMessage(
    seat.index,
    seat.size,
    writePoint(power(G, signingKey(seat))),
    writePoint(power(G, decryptionKey(seat))),
  );

export const makeCert = (seat: Seat, random: Random): string =>
  JSON.stringify(sign(signingKey(seat), ownCertMessage(seat), random));

/** Everybody's public keys. This member's own certificate must stand in its place. */
function checkCerts(seat: Seat, certs: Signed[]) {
  demand(certs.length === seat.size, 'certificates');
  demand(certs[seat.index]!.message === ownCertMessage(seat), 'own certificate');
  return certs.map(({ message, signature }, index) => {
    const keys = JSON.parse(message) as Record<'verification' | 'encryption', string>;
    const expected = certMessage(index, seat.size, keys.verification, keys.encryption);
    demand(message === expected, 'certificate');
    const verification = readPoint(keys.verification);
    const encryption = readPoint(keys.encryption);
    demand(!verification.is0() && !encryption.is0(), 'certificate');
    checkSignature(verification, message, signature);
    return { verification, encryption };
  });
}

const parseAll = <T>(texts: string[]) => texts.map((text) => JSON.parse(text) as T);

const certsMessage = (certs: Signed[], coefexps: string[]) =>
  `certs_sig|${JSON.stringify({ certs, coefexps })}`;

export async function makePolynomial(
  seat: Seat,
  certTexts: string[],
  random: Random,
): Promise<string> {
  const certs = parseAll<Signed>(certTexts);
  const keys = checkCerts(seat, certs);
  const own = signingKey(seat);
  const coefficients = Array.from({ length: threshold(seat.size) }, () => randomScalar(random));
  const coefexps = coefficients.map((one) => writePoint(power(G, one)));
  const at = (x: number) => coefficients.reduceRight((y, one) => modQ(y * BigInt(x) + one), 0n);
  const to = (index: number, message: object) =>
    send(own, keys[index]!.encryption, JSON.stringify(message), random);
  return JSON.stringify({
    polynomial: await to(seat.index, { polynomial: coefficients.map(String) }),
    secrets: await Promise.all(keys.map((_, index) => to(index, { secret: `${at(index + 1)}` }))),
    coefexps: sign(own, JSON.stringify({ coefexps }), random),
    signature: sign(own, certsMessage(certs, coefexps), random).signature,
  } satisfies Polynomial);
}

/** One member's exponentiated coefficients, signed together with these very certificates. */
function checkCoefexps(key: Point, certs: Signed[], signed: Signed, signature: Proof): Point[] {
  checkSignature(key, signed.message, signed.signature);
  const coefexps = coefexpsOf(signed);
  demand(coefexps.length === threshold(certs.length), 'polynomial');
  checkSignature(key, certsMessage(certs, coefexps), signature);
  return coefexps.map(readPoint);
}

/** g^f(index + 1), from the exponentiated coefficients of f. */
const evaluate = (coefexps: Point[], index: number) =>
  coefexps.reduceRight((y, one) => publicPower(y, BigInt(index + 1)).add(one), IDENTITY);

/** The member's private key, in decimal, and the text of its public key. */
export async function makeVerificationKey(
  seat: Seat,
  certTexts: string[],
  polynomials: string[],
  random: Random,
): Promise<{ secret: string; text: string }> {
  const certs = parseAll<Signed>(certTexts);
  const keys = checkCerts(seat, certs);
  demand(polynomials.length === seat.size, 'polynomials');
  let secret = 0n;
  for (const [index, theirs] of parseAll<Polynomial>(polynomials).entries()) {
    const sender = keys[index]!.verification;
    const coefexps = checkCoefexps(sender, certs, theirs.coefexps, theirs.signature);
    const message = await receive(decryptionKey(seat), sender, theirs.secrets[seat.index]!);
    const part = readScalar((JSON.parse(message) as { secret: string }).secret);
    demand(power(G, part).equals(evaluate(coefexps, seat.index)), 'secret');
    secret = modQ(secret + part);
  }
  const key = trusteeKey(secret, random);
  const { signature } = sign(signingKey(seat), key.public_key, random);
  return { secret: String(secret), text: JSON.stringify({ ...key, signature }) };
}

/** What a member checks before signing an election: every part of its key, its own among them. */
export function checkKey(
  seat: Seat,
  secret: string,
  terms: Terms,
  election: string,
  trustees: string,
) {
  demand(election === makeElection(terms, trustees), 'election');
  const [[, cell], [, committee], [, board]] = readTrustees(trustees, seat.size);
  checkTrusteeKey(cell);
  checkTrusteeKey(committee);
  const keys = checkCerts(seat, board.certs);
  const polynomials = keys.map(({ verification }, index) =>
    checkCoefexps(verification, board.certs, board.coefexps[index]!, board.signatures[index]!),
  );
  board.verification_keys.forEach((key, index) => {
    checkSignature(keys[index]!.verification, key.public_key, key.signature);
    const expected = polynomials.reduce((all, one) => all.add(evaluate(one, index)), IDENTITY);
    demand(checkTrusteeKey(key).equals(expected), 'verification key');
  });
  const own = writePoint(power(G, readScalar(secret)));
  demand(board.verification_keys[seat.index]!.public_key === own, 'own key');
}
