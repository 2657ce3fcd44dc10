/** Adds up encrypted ballots, and decrypts a trustee's share of the sum. */
import type { Ballot, Ciphertext } from './ballot';
import type { Election } from './election';
import {
  G,
  IDENTITY,
  demand,
  fingerprint,
  hashToScalar,
  power,
  randomScalar,
  readCurvePoint,
  readPoint,
  readScalar,
  writePoint,
  type Random,
} from './group';
import { proof } from './proofs';

/**
 * The encrypted tally's text. The ballots' proofs are too much for a phone and are left to both
 * servers; that the sum lies in the group is checked by `makeShare`.
 */
export function addUp(
  election: string,
  ballots: readonly string[],
  progress: (done: number) => void = () => {},
): string {
  const { uuid, questions } = JSON.parse(election) as Election;
  const hash = fingerprint(election);
  const sums = questions.map(({ answers, blank }) =>
    Array.from({ length: answers.length + (blank ? 1 : 0) }, () => [IDENTITY, IDENTITY] as const),
  );
  const credentials = new Set<string>();
  for (const text of ballots) {
    const { election_uuid, election_hash, credential, answers } = JSON.parse(text) as Ballot;
    demand(election_uuid === uuid && election_hash === hash, 'election');
    demand(!credentials.has(credential), 'credential');
    credentials.add(credential);
    demand(answers.length === sums.length, 'ballot');
    answers.forEach(({ choices }, question) => {
      const row = sums[question]!;
      demand(choices.length === row.length, 'ballot');
      sums[question] = row.map(([alpha, beta], at) => [
        alpha.add(readCurvePoint(choices[at]!.alpha)),
        beta.add(readCurvePoint(choices[at]!.beta)),
      ]);
    });
    progress(credentials.size / ballots.length);
  }
  return JSON.stringify(
    sums.map((row) =>
      row.map(([alpha, beta]) => ({ alpha: writePoint(alpha), beta: writePoint(beta) })),
    ),
  );
}

/**
 * The share's text. The specified proof hashes neither the sum nor the factor, so each is made a
 * second time with both in the hash.
 */
export function makeShare(election: string, tally: string, secret: string, random: Random): string {
  const x = readScalar(secret);
  const prefix = `decrypt|${fingerprint(election)}|${writePoint(power(G, x))}`;
  const parts = (JSON.parse(tally) as Ciphertext[][]).map((row) =>
    row.map((sum) => {
      const alpha = readPoint(sum.alpha);
      const prove = (context: string) => {
        const w = randomScalar(random);
        const commitments = [power(G, w), power(alpha, w)].map(writePoint);
        const challenge = hashToScalar(`${context}|${commitments.join()}`);
        return proof(challenge, w - x * challenge);
      };
      const factor = writePoint(power(alpha, x));
      const bound = prove(`chibo|${prefix}|${sum.alpha},${sum.beta}|${factor}`);
      return { factor, proof: prove(prefix), bound };
    }),
  );
  return JSON.stringify({
    decryption_factors: parts.map((row) => row.map((part) => part.factor)),
    decryption_proofs: parts.map((row) => row.map((part) => part.proof)),
    bound_proofs: parts.map((row) => row.map((part) => part.bound)),
  });
}
