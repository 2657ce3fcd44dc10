/** The election that a slip and its trustees give. */
import { hasSurplus, type Marks, type Slip } from '../protocol/slip.ts';
import { GROUP, base58, demand, digest, product, readPoint, writePoint } from './group.ts';
import type { Proof, Signed, TrusteeKey } from './proofs';

export interface Question {
  answers: readonly string[];
  blank?: true;
  min: number;
  max: number;
  question: string;
}

export interface Election {
  public_key: string;
  questions: Question[];
  uuid: string;
}

interface Board {
  threshold: number;
  certs: Signed[];
  coefexps: Signed[];
  signatures: Proof[];
  verification_keys: TrusteeKey[];
}

/** The cell's server, the committee's server and the counting board. */
type Trustees = [['Single', TrusteeKey], ['Single', TrusteeKey], ['Pedersen', Board]];

/** What the log says of a box before it has a key. */
export interface Terms {
  installation: string;
  session: string;
  motion: string;
  motionHash: string;
  attempt: number;
  slip: Slip;
  /** How many sit on the board. */
  size: number;
}

const CHOICES = ['approve', 'disapprove', 'abstain'];
const CLASSES = ['excellent', 'good', 'fulfilled', 'unfulfilled'];

export const threshold = (size: number): number => Math.max(2, Math.floor(size / 2) + 1);

export const boxId = ({ installation, session, motion, attempt }: Terms): string =>
  base58(digest(`chibo box ${installation} ${session} ${motion} ${attempt}`).slice(0, 22));

function questions(slip: Slip): Question[] {
  if (slip.form === 'question') return [{ answers: CHOICES, min: 1, max: 1, question: 'slip' }];
  if (hasSurplus(slip)) {
    return [{ answers: slip.names, blank: true, min: 1, max: slip.seats, question: 'slip' }];
  }
  const answers = slip.form === 'classes' ? CLASSES : ['agree', 'disagree'];
  return slip.names.map((question) => ({ answers, min: 0, max: 1, question }));
}

/** For each question a bit for each answer, after the blank flag where there is one. */
export function votes(slip: Slip, marks: Marks): number[][] {
  demand(marks.length === (slip.form === 'question' ? 1 : slip.names.length), 'marks');
  const among = (mark: number | null, columns: readonly string[]) =>
    demand(mark === null || (Number.isInteger(mark) && mark in columns), 'marks');
  if (hasSurplus(slip)) {
    for (const mark of marks) among(mark, ['votes']);
    const kept = marks.map((mark) => Number(mark === 0));
    return [[Number(!kept.includes(1)), ...kept]];
  }
  return questions(slip).map(({ answers }, row) => {
    among(marks[row]!, answers);
    return answers.map((_, column) => Number(marks[row] === column));
  });
}

export const coefexpsOf = ({ message }: Signed): string[] =>
  (JSON.parse(message) as { coefexps: string[] }).coefexps;

/** Checks the shape only: three parts, and a board of this size with the threshold that it gives. */
export function readTrustees(text: string, size: number): Trustees {
  const trustees = JSON.parse(text) as Trustees;
  demand(trustees.map(([kind]) => kind).join() === 'Single,Single,Pedersen', 'trustees');
  const board = trustees[2][1];
  const lists = [board.certs, board.coefexps, board.signatures, board.verification_keys];
  demand(
    size >= 2 && board.threshold === threshold(size) && lists.every((one) => one.length === size),
    'board',
  );
  return trustees;
}

/** The election's exact text. Its key is the product of all parts. */
export function makeElection(terms: Terms, trustees: string): string {
  const [[, cell], [, committee], [, board]] = readTrustees(trustees, terms.size);
  const parts = [
    cell.public_key,
    committee.public_key,
    ...board.coefexps.map((signed) => coefexpsOf(signed)[0]!),
  ];
  const key = product(parts.map(readPoint));
  demand(!key.is0(), 'key');
  return JSON.stringify({
    version: 1,
    description: `${terms.installation} ${terms.session} ${terms.motion} ${terms.motionHash}`,
    name: 'chibo',
    group: GROUP,
    public_key: writePoint(key),
    questions: questions(terms.slip),
    uuid: boxId(terms),
  });
}
