/** The browser's Belenios against Python's: phones of both kinds sit on one board. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Prover } from '$features/secret_ballots/belenios/ballot';
import { boxId, makeElection, votes, type Terms } from '$features/secret_ballots/belenios/election';
import { Invalid, randomToken, readPoint } from '$features/secret_ballots/belenios/group';
import * as pedersen from '$features/secret_ballots/belenios/pedersen';
import { addUp, makeShare } from '$features/secret_ballots/belenios/tally';
import { answer } from '$features/secret_ballots/protocol/jobs';
import type { Marks, Slip } from '$features/secret_ballots/protocol/slip';
import { seeded } from './seeded';

const peer = spawn('.venv/bin/python', ['-m', 'web.tests.belenios_peer'], {
  cwd: fileURLToPath(new URL('../..', import.meta.url)),
  stdio: ['pipe', 'pipe', 'inherit'],
});
const lines = createInterface(peer.stdout)[Symbol.asyncIterator]();
afterAll(() => void peer.stdin.end());

async function python<T = string>(name: string, ...input: unknown[]): Promise<T> {
  peer.stdin.write(`${JSON.stringify([name, ...input])}\n`);
  const { result, refused } = JSON.parse((await lines.next()).value!);
  if (refused) throw new Error(refused);
  return result;
}

const random = seeded('belenios');
const seat = { seed: randomToken(random), index: 1, size: 3 };
const termsOf = (slip: Slip): Terms => ({
  installation: 'i',
  session: 's',
  motion: 'm1',
  motionHash: 'a'.repeat(64),
  attempt: 1,
  slip,
  size: 3,
});

const QUESTION: Slip = { form: 'question', names: [], seats: 0 };
const SURPLUS: Slip = { form: 'election', names: ['p01', 'p02', 'p03'], seats: 2 };
/** The servers and the board's first and third member are Python's; the second is the browser's. */
async function makeKey() {
  type Pair = [secret: string, text: string];
  const [cell, committee] = [
    await python<Pair>('make_key', 'random'),
    await python<Pair>('make_key', 'random'),
  ];
  const seeds = [await python('make_seed', 'random'), '', await python('make_seed', 'random')];
  const round = async <T>(own: T, theirs: (seed: string, index: number) => Promise<T>) => [
    await theirs(seeds[0]!, 0),
    own,
    await theirs(seeds[2]!, 2),
  ];
  const certs = await round(pedersen.makeCert(seat, random), (seed, index) =>
    python('make_cert', seed, index, 3, 'random'),
  );
  const polynomials = await round(await pedersen.makePolynomial(seat, certs, random), (seed) =>
    python('make_polynomial', seed, certs, 'random'),
  );
  const own = await pedersen.makeVerificationKey(seat, certs, polynomials, random);
  const members = await round<Pair>([own.secret, own.text], (seed) =>
    python('make_verification_key', seed, certs, polynomials, 'random'),
  );
  const keys = members.map(([, text]) => text);
  const trustees = await python('make_trustees', cell[1], committee[1], certs, polynomials, keys);
  const secrets = [cell, committee, ...members].map(([secret]) => secret);
  return { certs, polynomials, trustees, secrets, own: own.secret };
}

let key: Awaited<ReturnType<typeof makeKey>>;
beforeAll(async () => void (key = await makeKey()), 60_000);

test.each<[string, Slip, Marks[], number[][]]>([
  ['a question', QUESTION, [[0], [2], [0]], [[2, 0, 1]]],
  [
    'an election with surplus, and a blank slip',
    SURPLUS,
    [
      [0, 0, null],
      [null, null, null],
      [0, null, null],
    ],
    [[1, 2, 1, 0]],
  ],
  [
    'an election without surplus',
    { form: 'election', names: ['p01', 'p02'], seats: 2 },
    [
      [0, 1],
      [0, null],
      [1, 1],
    ],
    [
      [2, 1],
      [0, 2],
    ],
  ],
  [
    'a classification',
    { form: 'classes', names: ['p01', 'p02'], seats: 0 },
    [
      [3, null],
      [1, 0],
      [1, 2],
    ],
    [
      [0, 2, 0, 1],
      [1, 0, 1, 0],
    ],
  ],
])('Python counts %s', async (_, slip, [first, second, third], result) => {
  const terms = termsOf(slip);
  const election = makeElection(terms, key.trustees);
  expect(await python('box_id', 'i', 's', 'm1', 1)).toBe(boxId(terms));
  const description = await python('description', 'i', 's', 'm1', terms.motionHash);
  const box = { box: [boxId(terms), description, slip, election, key.trustees] };

  const prover = new Prover(election, random);
  const ballots = [first!, second!].map((marks) => prover.ballot(votes(slip, marks)));
  for (const ballot of ballots) await python('check_ballot', box, ballot);
  const credential = await python('make_credential', 'random');
  ballots.push(await python('make_ballot', box, third, credential, 'random'));

  const tally = addUp(election, ballots);
  expect(tally).toBe(await python('add_up', box, ballots));
  const shares: [number, string][] = [[4, makeShare(election, tally, key.own, random)]];
  for (const owner of [1, 2, 5]) {
    shares.push([owner, await python('make_share', box, tally, key.secrets[owner - 1], 'random')]);
  }
  expect(JSON.parse(await python('result', box, tally, { shares }, 3))).toEqual({ result });
});

test.each<[string, Slip, Marks]>([
  ['more names than seats', SURPLUS, [0, 0, 0]],
  ['no answer to a question', QUESTION, [null]],
  ['a column that the slip lacks', QUESTION, [3]],
  ['too few rows', SURPLUS, [0]],
])('no ballot is made with %s', (_, slip, marks) => {
  const prover = new Prover(makeElection(termsOf(slip), key.trustees), random);
  expect(() => prover.ballot(votes(slip, marks))).toThrow(new Invalid('marks'));
});

test('a board member signs only a key in which every part is proved, its own among them', () => {
  const terms = termsOf(QUESTION);
  const check = (trustees: string, secret = key.own) =>
    pedersen.checkKey(seat, secret, terms, makeElection(terms, trustees), trustees);
  const changed = (change: (trustees: any) => void) => {
    const trustees = JSON.parse(key.trustees);
    change(trustees);
    return () => check(JSON.stringify(trustees));
  };
  check(key.trustees);
  expect(() => check(key.trustees, key.secrets[2])).toThrow('own key');
  expect(changed(([cell, other]) => (cell[1].public_key = other[1].public_key))).toThrow('proof');
  expect(changed(([, , board]) => (board[1].threshold = 1))).toThrow('board');
  expect(changed(([, , board]) => board[1].coefexps.reverse())).toThrow('signature');
  expect(changed(([, , board]) => board[1].certs.push(board[1].certs.shift()))).toThrow('own cert');
});

test('a board member refuses a secret that was meant for another', async () => {
  const [first, ...others] = key.polynomials.map((text) => JSON.parse(text));
  first.secrets[1] = first.secrets[2];
  const polynomials = [first, ...others].map((one) => JSON.stringify(one));
  await expect(pedersen.makeVerificationKey(seat, key.certs, polynomials, random)).rejects.toThrow(
    'message',
  );
});

test('a point outside the group is neither read nor decrypted', () => {
  const ofOrderTwo = `7${'f'.repeat(61)}ec`;
  const tally = JSON.stringify([[{ alpha: ofOrderTwo, beta: ofOrderTwo }]]);
  expect(() => readPoint(ofOrderTwo)).toThrow('point');
  expect(() => makeShare('{}', tally, key.own, random)).toThrow('point');
});

test('the worker reports progress, and quotes no input when it fails', async () => {
  const election = makeElection(termsOf(QUESTION), key.trustees);
  const replies: object[] = [];
  const ask = (...input: unknown[]) =>
    answer({ id: 1, job: 'ballot', input }, (one) => replies.push(one));
  await ask(election, QUESTION, [1]);
  expect(replies.slice(0, -1)).toEqual([0.25, 0.5, 0.75, 1].map((done) => ({ id: 1, done })));
  await ask('p02 is not JSON', QUESTION, [1]);
  expect(replies.at(-1)).toEqual({ id: 1, invalid: 'malformed' });
});
