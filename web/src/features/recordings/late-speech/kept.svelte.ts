/**
 * The sound that this device keeps of one session. It asks the server what the recording lacks,
 * sends what the member has approved, and erases the rest. It outlives the room's page.
 */
import { ApiError, errorCode, errorMessage, get } from '$lib/api/client';
import type { LateSpeech, SessionView } from '$lib/api/types';
import { openSessions } from '$features/session/protocol/open-sessions';
import { ArrivalClock } from './arrival-clock';
import { cut, type Block } from './pcm';
import { firstOffer, firstPiece, plan, spansOf, type Choices } from './plan';
import { cacheName, speechSessions } from './sessions.svelte';
import { merge, subtract, total, type Span } from './spans';
import { SpeechStore } from './store';
import { isSpeakingOnWeakLine, mustWait, sendPiece } from './upload';

/** 19 MB of samples. */
const MOST_MINUTES = 10;
/** For a device that never learns of the close. */
const LIFETIME_MS = 24 * 3600_000;
const ASK_MS = { soon: 2000, calm: 20_000 };
/** After a drop or a turn, the server has settled within this time. */
const ALERT_MS = 12_000;
/** A piece holds up whatever is sent after it, so it is long only where that takes no time. */
const PIECE_MS = { slow: 4000, fast: 8000 };
const FAST_MS = 700;
const NOT_YET = ['late_unsettled', 'late_recorded'];

export class KeptSpeech {
  offered = $state.raw<Span[]>([]);
  /** The length of the offers that follow this one. */
  laterMs = $state(0);
  /** Approved, and not yet with the server. */
  due = $state.raw<Span[]>([]);
  /** What is due stays on the device until the member mutes, or their connection improves. */
  waitsForMute = $state(false);
  server = $state.raw<LateSpeech | null>(null);
  /** How the last offer ended, until the member has read it. */
  outcome = $state<'' | 'sent' | 'lapsed'>('');
  error = $state('');
  /** The room shows the offer itself. */
  inRoom = $state(false);
  readonly clock = new ArrivalClock();

  readonly #store: SpeechStore;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #view: SessionView | null = null;
  #working = false;
  #closed = false;
  #alertUntil = 0;
  #pieceMs = PIECE_MS.slow;

  constructor(
    readonly account: string,
    readonly session: string,
  ) {
    this.#store = new SpeechStore(cacheName(account, session));
    void this.#store.load().then(() => this.#schedule(0));
  }

  get full() {
    return total(this.#store.blocks) >= MOST_MINUTES * 60_000;
  }

  add(block: Block) {
    if (this.#closed || this.full) return;
    this.#store.add(block);
    if (!this.#timer) this.#schedule(0);
  }

  /** Sound may just have been lost: asks often for a while. */
  alert() {
    const calm = Date.now() > this.#alertUntil;
    this.#alertUntil = Date.now() + ALERT_MS;
    if (calm) this.#schedule(0);
  }

  sound = (span: Span) => cut(this.#store.blocks, span);

  /** The press covers what is offered now, and no later drop. */
  approve = () => this.#choose('approved');
  discard = () => this.#choose('discarded');

  async erase() {
    this.offered = this.due = [];
    await this.#store.clear();
  }

  close() {
    this.#closed = true;
    clearTimeout(this.#timer);
  }

  async #choose(choice: keyof Choices) {
    const { choices } = this.#store;
    const chosen = merge([...choices[choice], ...this.offered]);
    this.error = this.outcome = '';
    await this.#store.choose({ ...choices, [choice]: chosen });
    await this.#apply();
    this.#schedule(0);
  }

  #schedule(ms: number) {
    if (this.#working || this.#closed) return;
    clearTimeout(this.#timer);
    this.#timer = this.#store.blocks.length ? setTimeout(() => void this.#work(), ms) : undefined;
  }

  async #work() {
    this.#working = true;
    let pause = 0;
    try {
      await this.#ask();
      if (this.due[0] && !this.#closed && !mustWait()) pause = await this.#send(this.due[0]);
    } catch (error) {
      // The chair can readmit the member, who then gets the offer again.
      if (errorCode(error) === 'removed_from_session') this.offered = this.due = [];
      else if (isShutOut(error)) await this.#lapse();
    }
    const now = Date.now() + (this.clock.offset ?? 0);
    if (now > (this.server?.deadline_ms ?? Infinity)) await this.#lapse();
    await this.#store.remove(expiredAt(now));
    this.#working = false;
    const soon = this.due.length || Date.now() < this.#alertUntil;
    this.#schedule(pause || (soon ? ASK_MS.soon : ASK_MS.calm));
  }

  async #ask() {
    await this.#store.load();
    const sent = Date.now();
    const server = await get(`/api/sessions/${this.session}/late-speech`);
    this.clock.observe(sent, server.now_ms, Date.now());
    this.server = server;
    if (this.due.length && !subtract(this.due, spansOf(server.received)).length) {
      this.outcome = 'sent';
      this.due = [];
    }
    if (server.now_ms > (server.deadline_ms ?? Infinity)) await this.#lapse();
    else await this.#apply();
  }

  async #apply() {
    if (!this.server) return;
    const { offered, due, needless, growing } = plan(
      this.#store.blocks,
      this.server,
      this.#store.choices,
    );
    // While a drop lasts, an offer would state only a part of what the meeting missed.
    this.offered = growing ? [] : firstOffer(offered);
    this.due = due;
    this.laterMs = total(subtract(offered, this.offered));
    this.waitsForMute = due.length > 0 && isSpeakingOnWeakLine();
    if (growing) this.alert();
    await this.#store.remove((block) => needless.includes(block));
  }

  /** Resolves to the pause that leaves the connection free for half of the time. */
  async #send(span: Span): Promise<number> {
    const piece = firstPiece(span, this.#pieceMs);
    const sound = this.sound(piece);
    const began = Date.now();
    this.#pieceMs = PIECE_MS.slow;
    try {
      const live = [...openSessions].find((one) => one.session === this.session);
      this.#view = live?.view ?? this.#view ?? (await get(`/api/sessions/${this.session}/view`));
      await sendPiece(this, this.#view, piece, sound);
    } catch (error) {
      if (!isTemporary(error)) await this.#offerAgain(error);
      return ASK_MS.soon;
    }
    // After the close nothing else needs the connection, and the deadline is near.
    const took = this.server?.deadline_ms ? 0 : Date.now() - began;
    if (took < FAST_MS) this.#pieceMs = PIECE_MS.fast;
    return Math.max(took, 100);
  }

  async #offerAgain(error: unknown) {
    this.error = errorMessage(error);
    this.#view = null; // the device's key may have been revoked
    await this.#store.choose({ ...this.#store.choices, approved: [] });
    await this.#apply();
  }

  async #lapse() {
    if (this.offered.length || this.due.length) this.outcome = 'lapsed';
    await this.erase();
  }
}

const isTemporary = (error: unknown) =>
  NOT_YET.includes(errorCode(error)) ||
  (error instanceof ApiError && (error.retryable || error.status === 429));

/** By the application's own word: a proxy's page has no code. */
const isShutOut = (error: unknown) =>
  error instanceof ApiError && [403, 404].includes(error.status) && !error.code.startsWith('http_');

const expiredAt = (now: number) => (block: Block) => block.end < now - LIFETIME_MS;

export async function eraseExpired(name: string) {
  const store = new SpeechStore(name);
  await store.load();
  await store.remove(expiredAt(Date.now()));
}

/** The one of this page for that session. */
export function keptSpeech(account: string, session: string): KeptSpeech {
  const { all } = speechSessions;
  const known = all.find((one) => one.account === account && one.session === session);
  if (known) return known;
  const kept = new KeptSpeech(account, session);
  speechSessions.all = [...all, kept];
  return kept;
}
