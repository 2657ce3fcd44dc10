/**
 * A cell for the tests of a box: a real hash chain, real signatures and keys, behind `fetch`. The
 * phone under test is the board's first member; the cell plays everybody else, and may cheat.
 */
import { createHash } from 'node:crypto';
import { vi } from 'vitest';
import type { Installation, SessionView } from '$lib/api/types';
import { self } from '$lib/state/me.svelte';
import { Prover } from '$features/secret_ballots/belenios/ballot';
import { boxId, makeElection, votes, type Terms } from '$features/secret_ballots/belenios/election';
import { randomScalar, randomToken } from '$features/secret_ballots/belenios/group';
import * as pedersen from '$features/secret_ballots/belenios/pedersen';
import { trusteeKey } from '$features/secret_ballots/belenios/proofs';
import { keyFields, statementOf } from '$features/secret_ballots/protocol/check';
import type { Live, WholeEntry } from '$features/secret_ballots/protocol/entries';
import type { Status } from '$features/secret_ballots/protocol/key-rounds';
import { textHash } from '$features/secret_ballots/protocol/trust';
import { statementHash } from '$lib/api/canonical';
import { makeKey, saveKey, sign, type DeviceKey } from '$features/session/protocol/keys';
import { LogVerifier } from '$features/session/protocol/log-verifier';
import { verifier } from '$features/session/protocol/verifier';
import { seeded } from './seeded';

const random = seeded('cell');
const [ME, OTHER] = ['p01', 'p02'];
const ROUNDS = ['cert', 'polynomial', 'verification_key', 'signature', 'done'] as const;
export const MEMBERS = ['p01', 'p02', 'p03', 'p04', 'p05'];
export const TERMS: Terms = {
  installation: 'i1',
  session: 's1',
  motion: 'm1',
  motionHash: 'a'.repeat(64),
  attempt: 1,
  slip: { form: 'question', names: [], seats: 0 },
  size: 2,
};
export const BOX = boxId(TERMS);
const OF_BOX = { motion: 'm1', box: BOX };
const REQUESTED = { box: BOX, board: [ME, OTHER], terms: TERMS };

export const singleKey = () => trusteeKey(randomScalar(random), random);

export class Cell {
  lines: WholeEntry[] = [];
  keys: Record<string, DeviceKey> = {};
  ballots: Record<string, string> = {};
  /** Everything that the phone has posted. */
  posted: Record<string, string>[] = [];
  /** Entries that are in the log, and that the cell does not send. */
  withheld: number[] = [];
  /** Posts are lost on the way. */
  deaf = false;
  status: Omit<Status, 'entries'> = {
    round: 'cert',
    waiting: [ME],
    problem: null,
    certs: [],
    polynomials: [],
    election: null,
    trustees: null,
  };
  #other = { seed: randomToken(random), index: 1, size: 2 };
  #last = new Map<string, string>();
  #prover?: Prover;

  static async requesting(): Promise<Cell> {
    const cell = new Cell();
    for (const name of ['cell', 'committee', 'stranger', ...MEMBERS]) {
      const key = (cell.keys[name] = await makeKey('s1', name));
      await cell.write('device-certified', { person: name, key_id: key.keyId, spki: key.spki });
    }
    await saveKey({ ...cell.keys[ME]!, certified: true });
    const { slip, attempt } = TERMS;
    const request = { ...OF_BOX, attempt, format: 'belenios/1', slip, board: REQUESTED.board };
    await cell.write('box-requested', request);
    return cell.serve();
  }

  serve(): this {
    self.installation = { id: 'i1' } as Installation;
    vi.stubGlobal('fetch', async (url: string, { body }: RequestInit) => {
      if (body) this.posted.push(JSON.parse(body as string));
      if (body && this.deaf) throw new TypeError('network');
      if (url.endsWith('/key')) await this.#round(this.posted.at(-1)!);
      const entries = this.lines.filter(({ seq }) => !this.withheld.includes(seq));
      return Response.json({ ...this.status, entries, ballots: this.ballots, headers: this.lines });
    });
    return this;
  }

  /** The same log so far, to be continued in another way. */
  fork(): Cell {
    const { keys, status } = this;
    const copy = Object.assign(new Cell(), { keys, status: { ...status } });
    copy.lines = [...this.lines];
    copy.ballots = { ...this.ballots };
    copy.#last = new Map(this.#last);
    copy.#prover = this.#prover;
    return copy.serve();
  }

  async write(type: string, data: object): Promise<number> {
    const [salt, body] = [Buffer.from(random(32)), JSON.stringify({ command: null, data })];
    const header = {
      session: 's1',
      seq: this.lines.length + 1,
      prev: this.lines.at(-1)?.hash ?? '0'.repeat(64),
      type,
      time: '2026-12-03T12:30:00.000Z',
      actor: 'system',
      payload_hash: createHash('sha256').update(salt).update(body).digest('hex'),
    };
    const hash = await statementHash(header);
    return this.lines.push({ ...header, hash, salt: salt.toString('hex'), body });
  }

  /** The phone's page, newly loaded: it knows the log's last entry, and none before. */
  async phone(stage = 'keying', state = 'proposed'): Promise<Live> {
    const { seq, hash } = this.lines.at(-1)!;
    const [seal, committee] = await Promise.all(
      ['cell', 'committee'].map((name) => verifier(this.keys[name]!.spki)),
    );
    const log = new LogVerifier('s1', { seq, hash }, seal!, [committee!], async () => [committee!]);
    const box = { id: BOX, stage, board: REQUESTED.board, opened_by: [] };
    const motions = [{ id: 'm1', hash: TERMS.motionHash, state, box }];
    const view = { id: 's1', stage: 'items', me: ME, head: { seq }, motions, items: [] };
    return {
      session: 's1',
      account: ME,
      view: view as unknown as SessionView,
      seen: { seq, hash },
      log,
      broken: null,
    };
  }

  async #round({ round, payload }: Record<string, string>) {
    const [status, other] = [this.status, this.#other];
    if (round !== status.round) return;
    status.round = ROUNDS[ROUNDS.indexOf(status.round) + 1]!;
    if (round === 'cert') status.certs = [payload!, pedersen.makeCert(other, random)];
    if (round === 'polynomial') {
      status.polynomials = [payload!, await pedersen.makePolynomial(other, status.certs, random)];
    }
    if (round !== 'verification_key') return;
    const { certs, polynomials } = status;
    const { text } = await pedersen.makeVerificationKey(other, certs, polynomials, random);
    const parsed = (texts: string[]) => texts.map((one) => JSON.parse(one));
    const board = {
      threshold: 2,
      certs: parsed(certs),
      coefexps: parsed(polynomials).map((one) => one.coefexps),
      signatures: parsed(polynomials).map((one) => one.signature),
      verification_keys: parsed([payload!, text]),
    };
    status.trustees = JSON.stringify([
      ['Single', singleKey()],
      ['Single', singleKey()],
      ['Pedersen', board],
    ]);
    status.election = makeElection(TERMS, status.trustees);
  }

  /** Puts a key of the cell's own making in the committee's place. */
  substituteKey() {
    const trustees = JSON.parse(this.status.trustees!);
    trustees[1][1] = singleKey();
    this.status.trustees = JSON.stringify(trustees);
    this.status.election = makeElection(TERMS, this.status.trustees);
  }

  /** `signers` names whose key signs for a trustee, or null for no signature. */
  async keyed(signers: Record<string, string | null> = {}) {
    const { election, trustees } = this.status;
    const signatures = [];
    for (const trustee of ['cell', 'committee', ME, OTHER]) {
      if (signers[trustee] === null) continue;
      const key = this.keys[signers[trustee] ?? trustee]!;
      const fields = await keyFields(election!, trustees!);
      const statement = { ...fields, ...statementOf(REQUESTED, trustee, key.keyId) };
      signatures.push({ trustee, device: key.keyId, signature: await sign(key, statement) });
    }
    return this.write('box-keyed', { ...OF_BOX, election, trustees, signatures });
  }

  async open(needed = 3) {
    await this.write('vote-opened', { ...OF_BOX, base: MEMBERS, if_voting: [], needed });
    this.#prover = new Prover(this.status.election!, random);
  }

  ballotOf = (member: string) => this.ballots[this.#last.get(member)!]!;

  async vote(member: string, { signer = member, text = '' } = {}): Promise<number> {
    text ||= this.#prover!.ballot(votes(TERMS.slip, [0]));
    const [key, choice, seen] = [this.keys[signer]!, await textHash(text), this.lines.at(-1)!];
    const ballot = {
      purpose: 'ballot',
      installation: 'i1',
      session: 's1',
      motion: 'm1',
      motion_hash: TERMS.motionHash,
      choice,
      member,
      device: key.keyId,
      counter: seen.seq,
      seen_seq: seen.seq,
      seen_head: seen.hash,
    };
    this.ballots[choice] = text;
    this.#last.delete(member);
    this.#last.set(member, choice);
    const [{ credential }, signature] = [JSON.parse(text), await sign(key, ballot)];
    return this.write('box-ballot', { motion: 'm1', ballot, signature, credential });
  }

  get counted(): [string, string][] {
    return [...this.#last];
  }

  close(counted = this.counted) {
    return this.write('box-closed', { ...OF_BOX, counted });
  }
}
