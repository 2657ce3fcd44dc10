/**
 * Verifies one session's log on this device: the hash chain, the installation's signatures on heads
 * and responses, and the upper committee's countersignature. What fails once stays failed.
 */
import { get } from '$lib/api/client';
import type { Ack, EventHeader, Head, Installation, SessionView } from '$lib/api/types';
import { loadWithRetry } from '$lib/browser/lazy-load';
import type { Json } from '$lib/api/canonical';
import { verifyChain, type Fault, type Seen } from './chain';
import type { PendingKeyChange } from './key-acceptance';
import { pin, trusted, type Pins } from './pins';
import { verifier, type Verifier } from './verifier';

export { alarm } from './fault';

type Countersignature = NonNullable<SessionView['witnessed']>;

/** Times are signed as the log writes them: UTC with milliseconds. */
const signedTime = (time: string) => new Date(time).toISOString();

const fault = (why: Fault['why'], at: number): Fault => ({ intact: false, at, why });

export class LogVerifier {
  seen: Seen | null;
  broken: Fault | null = null;
  /** The committee signs by a key that the installation took and this device's owner has not. */
  awaiting: PendingKeyChange | null = null;

  /** The headers verified in this visit, by number. */
  readonly passed = new Map<number, EventHeader>();

  /** Of every entry passed in this visit, so that a head or an answer can be compared with it. */
  #hashes = new Map<number, string>();
  /** Answers that name entries not passed yet. */
  #answers = new Map<number, string>();
  #head = '';
  #countersigned = '';

  constructor(
    readonly session: string,
    seen: Seen | null,
    readonly seal: Verifier,
    /** The upper committee's key, and those it had: what they signed stands. */
    private witnesses: readonly Verifier[],
    /** These again: a committee may change its key while a session of ours runs. */
    private readonly renewed: () => Promise<readonly Verifier[]>,
    private readonly accepted: () => Promise<PendingKeyChange | null> = async () => null,
  ) {
    this.seen = seen;
    if (seen) this.#hashes.set(seen.seq, seen.hash);
  }

  /** `all` fetches the log from its first entry, asked for only before raising an alarm. */
  async headers(received: readonly EventHeader[], all: () => Promise<readonly EventHeader[]>) {
    if (this.broken || !received.length) return;
    let lines = received;
    let verdict = await verifyChain(this.session, this.seen, lines);
    if (!verdict.intact && verdict.why === 'unlinked' && this.seen) {
      // Lines between may only have been missed.
      lines = await all();
      verdict = await verifyChain(this.session, this.seen, lines);
    }
    if (!verdict.intact) {
      this.broken = verdict;
      return;
    }
    for (const line of lines) {
      if (this.seen && line.seq < this.seen.seq && !this.#hashes.has(line.seq)) continue;
      const known = this.#hashes.get(line.seq) ?? this.#answers.get(line.seq);
      if (known !== undefined && known !== line.hash) {
        this.broken = fault(this.#hashes.has(line.seq) ? 'changed' : 'answer', line.seq);
        return;
      }
      this.#hashes.set(line.seq, line.hash);
      this.#answers.delete(line.seq);
      // `verifyChain` recomputes only a line that it has not seen before.
      if (line.seq > (this.seen?.seq ?? 0) && !this.passed.has(line.seq))
        this.passed.set(line.seq, line);
    }
    this.seen = verdict.seen;
  }

  /** The head that came with these headers: signed by the pinned key, and the end of this log. */
  async head(head: Head) {
    if (this.broken || head.signature === this.#head) return;
    const { seq, hash } = head;
    if (head.key_id !== this.seal.keyId) this.broken = fault('key', seq);
    else if (
      !(await this.seal.verify(
        { session: this.session, seq, hash, time: signedTime(head.time) },
        head.signature,
      ))
    ) {
      this.broken = fault('signature', seq);
    } else if (!this.seen || seq > this.seen.seq) this.broken = fault('unlinked', seq);
    else if ((this.#hashes.get(seq) ?? hash) !== hash) this.broken = fault('changed', seq);
    else this.#head = head.signature;
  }

  /** Whether the answer is the installation's word that `subject` stands in this very log. */
  async answered(ack: Ack, subject: string): Promise<boolean> {
    const { seq, hash } = ack;
    const said = {
      purpose: 'ack',
      session: this.session,
      seq,
      hash,
      time: signedTime(ack.time),
      subject,
    };
    const good =
      ack.subject === subject &&
      ack.key_id === this.seal.keyId &&
      (this.#hashes.get(seq) ?? hash) === hash &&
      (await this.seal.verify(said, ack.signature));
    if (!good) this.broken ??= fault('answer', seq);
    else if (!this.#hashes.has(seq) && seq > (this.seen?.seq ?? 0)) this.#answers.set(seq, hash);
    return good;
  }

  /** Passing over a missing one: the committee may be away, and the screens say so themselves. */
  async countersigned(by: Countersignature | null | undefined) {
    if (this.broken || !by || by.signature === this.#countersigned) return;
    if (!this.witnesses.length) return;
    const { seq, head, received_at } = by;
    const said = { purpose: 'countersignature', session: this.session, seq, head, received_at };
    const ours = (this.#hashes.get(seq) ?? head) === head;
    const witness = ours ? await this.#witness(by.key_id) : undefined;
    if (witness && (await witness.verify(said, by.signature))) this.#countersigned = by.signature;
    else if (witness || !ours || !(await this.#awaited(by.key_id, said, by.signature)))
      this.broken = fault('witness', seq);
  }

  /** The committee's present key, if it has this id. Those it had may sign nothing new. */
  async committee(keyId: string): Promise<Verifier | undefined> {
    const key = await this.#witness(keyId);
    return key === this.witnesses[0] ? key : undefined;
  }

  /** Not forged, and not believed either: its owner is to be asked. */
  async #awaited(keyId: string, said: Json, signature: string): Promise<boolean> {
    const key = () => this.awaiting?.keys.find((one) => one.keyId === keyId);
    if (!key()) this.awaiting = await this.accepted().catch(() => null);
    return (await key()?.verify(said, signature)) ?? false;
  }

  async #witness(keyId: string): Promise<Verifier | undefined> {
    const known = this.witnesses.find((one) => one.keyId === keyId);
    if (known || this.awaiting?.keys.some((one) => one.keyId === keyId)) return known;
    this.witnesses = await this.renewed().catch(() => this.witnesses);
    return this.witnesses.find((one) => one.keyId === keyId);
  }
}

/** With the keys pinned on this device. Throws when those are no keys. */
export async function createLogVerifier(
  session: string,
  seen: Seen | null,
  received: Installation,
): Promise<LogVerifier> {
  const ask = () => get(`/api/installation?session=${session}`);
  // With several committees, the one of this session may not be the one that came with sign-in.
  let last = (received.witness_count ?? 0) > 1 ? await ask().catch(() => received) : received;
  const pins = await pinned(last);
  const renewed = async () => {
    last = await ask();
    return witnesses(await pinned(last), last);
  };
  // Keys change seldom so: who meets no such change does not fetch the code that shows it.
  const accepted = async () =>
    (await loadWithRetry(() => import('./key-acceptance'))).pendingKeyChange(
      await pinned(last),
      last,
    );
  const seal = await verifier(pins.seal);
  return new LogVerifier(session, seen, seal, await witnesses(pins, last), renewed, accepted);
}

async function pinned(received: Installation): Promise<Pins> {
  const pins = await pin(received).catch(() => trusted(undefined, received));
  if (!pins.others?.length) return pins;
  return (await loadWithRetry(() => import('./key-acceptance'))).withKnownCommittee(pins, received);
}

async function witnesses(pins: Pins, received: Installation): Promise<Verifier[]> {
  if (!pins.witness) return [];
  const changes = received.witness?.rotations ?? [];
  const before = changes.length
    ? await (
        await loadWithRetry(() => import('./key-rotation'))
      ).predecessors(pins.witness, changes)
    : [];
  return Promise.all([pins.witness, ...before, ...(pins.former ?? [])].map(verifier));
}
