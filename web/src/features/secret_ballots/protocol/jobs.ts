/** The work that the worker does, by name. Arguments and results are plain data. */
import { Prover } from '../belenios/ballot';
import { makeElection, votes, type Terms } from '../belenios/election';
import { Invalid, randomToken, type Random } from '../belenios/group';
import * as pedersen from '../belenios/pedersen';
import { addUp, makeShare } from '../belenios/tally';
import type { Marks, Slip } from './slip';

const random: Random = (length) => crypto.getRandomValues(new Uint8Array(length));

let last: Prover | undefined;
const prover = (election: string) =>
  last?.election === election ? last : (last = new Prover(election, random));

const jobs = (progress: (done: number) => void) => ({
  election: (terms: Terms, trustees: string) => makeElection(terms, trustees),
  warm: (election: string) => void prover(election),
  ballot: (election: string, slip: Slip, marks: Marks) =>
    prover(election).ballot(votes(slip, marks), progress),
  cert(index: number, size: number) {
    const seat = { seed: randomToken(random), index, size };
    return { seat, cert: pedersen.makeCert(seat, random) };
  },
  polynomial: (seat: pedersen.Seat, certs: string[]) =>
    pedersen.makePolynomial(seat, certs, random),
  verificationKey: (seat: pedersen.Seat, certs: string[], polynomials: string[]) =>
    pedersen.makeVerificationKey(seat, certs, polynomials, random),
  checkKey: pedersen.checkKey,
  addUp: (election: string, ballots: string[]) => addUp(election, ballots, progress),
  share: (election: string, tally: string, secret: string) =>
    makeShare(election, tally, secret, random),
});

export type Jobs = ReturnType<typeof jobs>;

export interface Question {
  id: number;
  job: keyof Jobs;
  input: unknown[];
}

export type Answer = { id: number } & (
  { done: number } | { result: unknown } | { invalid: string }
);

/** No exception leaves here: its message might quote a choice or a key. */
export async function answer({ id, job, input }: Question, reply: (answer: Answer) => void) {
  try {
    const run = jobs((done) => reply({ id, done }))[job] as (...input: unknown[]) => unknown;
    reply({ id, result: await run(...input) });
  } catch (error) {
    reply({ id, invalid: error instanceof Invalid ? error.message : 'malformed' });
  }
}
