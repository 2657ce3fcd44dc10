/** Encrypts a voter's answers and proves that they are well formed. */
import { bytesToNumberBE, concatBytes } from '@noble/curves/utils.js';
import type { Election, Question } from './election';
import {
  G,
  demand,
  digest,
  fingerprint,
  hashToScalar,
  modQ,
  power,
  randomScalar,
  randomToken,
  readPoint,
  writePoint,
  type Point,
  type Random,
} from './group';
import { proof, prove, type Proof } from './proofs';

export interface Ciphertext {
  alpha: string;
  beta: string;
}

export interface Ballot {
  election_uuid: string;
  election_hash: string;
  credential: string;
  answers: { choices: Ciphertext[] }[];
}

/** What only the voter knows of a ciphertext: it is (g^r, y^r g^m). */
interface Opening {
  r: bigint;
  m: number;
}

/** The claim that a ciphertext holds `value`. */
type Claim = [Opening, value: number];

/** Window of the table of the election's key: a larger one costs more than one ballot saves. */
const WINDOW = 6;

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, step) => from + step);

const sum = (openings: Opening[]): Opening =>
  openings.reduce((all, { r, m }) => ({ r: all.r + r, m: all.m + m }), { r: 0n, m: 0 });

const pair = ({ alpha, beta }: Ciphertext) => `${alpha},${beta}`;

function credentialSecret(uuid: string, random: Random): bigint {
  const credential = randomToken(random).replace(/(.{5})(.{6})(.{5})/, '$1-$2-$3-');
  const halves = [0, 1].map((half) => digest(`derive_credential|${uuid}|${half}|${credential}`));
  return modQ(bytesToNumberBE(concatBytes(...halves)));
}

/** Makes ballots for one election. Constructing it builds the tables that make them quick. */
export class Prover {
  readonly #election: Election;
  readonly #y: Point;

  constructor(
    readonly election: string,
    private readonly random: Random,
  ) {
    this.#election = JSON.parse(election) as Election;
    this.#y = readPoint(this.#election.public_key).precompute(WINDOW, false);
    power(G, 2n);
  }

  /** The ballot's text, under a credential made for it alone. `votes` come from `votes()`. */
  ballot(votes: number[][], progress: (done: number) => void = () => {}): string {
    const { uuid, questions } = this.#election;
    demand(votes.length === questions.length, 'marks');
    const secret = credentialSecret(uuid, this.random);
    const credential = writePoint(power(G, secret));
    const election = fingerprint(this.election);
    const steps = votes.flat().length + votes.length;
    let done = 0;
    const step = () => progress(++done / steps);
    const unsigned = {
      election_uuid: uuid,
      election_hash: election,
      credential,
      answers: questions.map((question, at) =>
        this.#answer(`${election}|${credential}`, question, votes[at]!, step),
      ),
    };
    const hash = fingerprint(JSON.stringify(unsigned));
    const signature = { hash, proof: prove(`sig|${hash}`, secret, this.random) };
    return JSON.stringify({ ...unsigned, signature });
  }

  #answer(prefix: string, question: Question, bits: number[], step: () => void) {
    demand(bits.length === question.answers.length + (question.blank ? 1 : 0), 'marks');
    const openings = bits.map((m) => ({ r: randomScalar(this.random), m }));
    const choices = openings.map((opening) => this.#encrypt(opening));
    const individual_proofs = openings.map((opening, at) => {
      const proofs = this.#oneOf(`prove|${prefix}|${pair(choices[at]!)}`, [
        [opening, 0],
        [opening, 1],
      ]);
      step();
      return proofs;
    });
    const overall = this.#overall(`${prefix}|${choices.map(pair).join()}`, question, openings);
    step();
    return { choices, individual_proofs, ...overall };
  }

  #overall(prefix: string, { blank, min, max }: Question, openings: Opening[]) {
    const total = sum(openings.slice(blank ? 1 : 0));
    const allowed = range(min, max).map((value): Claim => [total, value]);
    if (!blank) {
      const overall_proof = this.#oneOf(`prove|${prefix}|${pair(this.#encrypt(total))}`, allowed);
      return { overall_proof };
    }
    const flag = openings[0]!;
    return {
      overall_proof: this.#oneOf(`bproof1|${prefix}`, [[flag, 1], ...allowed]),
      blank_proof: this.#oneOf(`bproof0|${prefix}`, [
        [flag, 0],
        [total, 0],
      ]),
    };
  }

  #encrypt({ r, m }: Opening): Ciphertext {
    const beta = range(1, m).reduce((point) => point.add(G), power(this.#y, r));
    return { alpha: writePoint(power(G, r)), beta: writePoint(beta) };
  }

  /**
   * Proves that one of the claims is true, and simulates the others. Since the prover knows r,
   * g^response α^challenge is g^(response + r challenge), and so for y: only the two bases with
   * tables are ever raised.
   */
  #oneOf(prefix: string, claims: Claim[]): Proof[] {
    const truth = claims.findIndex(([{ m }, value]) => m === value);
    demand(truth >= 0, 'marks');
    const drawn = claims.map((_, at) => ({
      challenge: at === truth ? 0n : randomScalar(this.random),
      response: randomScalar(this.random),
    }));
    const commitments = claims.flatMap(([{ r, m }, value], at) => {
      const { challenge, response } = drawn[at]!;
      const exponent = response + r * challenge;
      const excess = power(G, BigInt(m - value) * challenge);
      return [power(G, exponent), power(this.#y, exponent).add(excess)];
    });
    const whole = hashToScalar(`${prefix}|${commitments.map(writePoint).join()}`);
    const rest = drawn.reduce((left, { challenge }) => left - challenge, whole);
    return drawn.map(({ challenge, response }, at) =>
      at === truth ? proof(rest, response - claims[at]![0].r * rest) : proof(challenge, response),
    );
  }
}
