/** The live session: one WebSocket that keeps the view current, verified against the log. */
import { get, ApiError } from '$lib/api/client';
import type { Ack, EventHeader, Installation, SessionView } from '$lib/api/types';
import { Backoff } from '$lib/api/backoff';
import { texts } from '$lib/i18n';
import { self } from '$lib/state/me.svelte';
import { loadWithRetry } from '$lib/browser/lazy-load';
import type { Quality } from '$lib/ui/ConnectionBars.svelte';
import { errors } from '$texts/vi/errors';
import type { Hearing } from '../hearing';
import type { PendingKeyChange } from './key-acceptance';
import { statementHash, type Json } from '$lib/api/canonical';
import type { Fault, Seen } from './chain';
import * as storage from './storage';
import type { Alarm } from './fault';
import { Outbox, overHttp, type Item } from './outbox.svelte';
import { applyPatch } from './patch';
import { ServerClock } from './server-clock';
import type { LogVerifier } from './log-verifier';

type Incoming =
  | { kind: 'snapshot'; view: Json; headers: EventHeader[] }
  | { kind: 'update'; patch: Json; headers: EventHeader[] }
  | { kind: 'beat'; now: string };

interface Reported {
  line: Exclude<Quality, 'none'>;
  microphone: boolean;
  camera: boolean;
}

const t = texts(errors);

/** The server speaks every five seconds. After this long without a word, a beat is missing. */
const STALE_MS = 8000;
const BEAT_MS = 4000;
/** Without a word for this long the connection is dead, even if the browser has not noticed. */
const SILENCE_MS = 15_000;
/** On a slow line TCP needs this long to resend, and a new socket would take longer still. */
const SLOW_SILENCE_MS = 40_000;
/** A socket opens in three round trips. One that takes longer than this is on a slow line. */
const SLOW_OPENING_MS = 2000;

export class LiveSession {
  view = $state.raw<SessionView | null>(null);
  link = $state<'connecting' | 'open' | 'lost'>('connecting');
  /** The view may be out of date, although the link is not yet given up. */
  stale = $state(false);
  /** Refused for good: a sentence. */
  refused = $state('');
  /** The log no longer contains what this device has seen, or is not signed as it should be. */
  broken = $state.raw<Fault | null>(null);
  /** The upper committee signs by a key that this device's owner has not confirmed. */
  keyChange = $state.raw<PendingKeyChange | null>(null);
  /** What this device tells the room about itself. */
  reported = $state<Reported>({ line: 'good', microphone: false, camera: false });

  /** When this page lately received no sound. It goes with the next beat. */
  hearing: Hearing | undefined;

  /** The end of the log as checked here; ballots name it. */
  seen: Seen | null = null;
  log: LogVerifier | null = null;
  readonly outbox: Outbox;

  #code: typeof import('./log-verifier') | null = null;
  #trusting: Promise<void> | null = null;
  #socket: WebSocket | null = null;
  /** The view as this socket installation it; `view` may come by HTTP, and no patch belongs to that one. */
  #received: Json = null;
  readonly #clock = new ServerClock();
  readonly #backoff = new Backoff();
  #staleTimer: ReturnType<typeof setTimeout> | undefined;
  #retry = 0;
  #beat = 0;
  #heard = 0;
  #openedSlowly = false;
  #stopped = false;
  #work: Promise<void> = Promise.resolve();

  constructor(
    readonly session: string,
    readonly account: string,
    ended?: (item: Item, ack: Ack | null, why?: ApiError) => Promise<void>,
  ) {
    this.outbox = new Outbox(session, account, { send: (item) => this.#sent(item) }, ended);
  }

  /** The server's clock now, in milliseconds. */
  now(): number {
    return this.#clock.now();
  }

  get me() {
    return this.view?.people.find((person) => person.id === this.view?.me) ?? null;
  }

  name(person: string | null): string {
    const all = this.view?.people.concat(this.view.guest_people ?? []);
    return all?.find((one) => one.id === person)?.name ?? '';
  }

  may(command: string): boolean {
    return this.view?.may.includes(command) ?? false;
  }

  /** Whether this command was given, and the view does not show its outcome yet. */
  awaits(name: string): boolean {
    const confirmedSeq = this.outbox.confirmed[name] ?? 0;
    return !!this.outbox.has(name) || confirmedSeq > (this.view?.head.seq ?? Infinity);
  }

  give(name: string, body: Record<string, unknown> = {}): Promise<Ack> {
    return this.outbox.give(name, body);
  }

  async start() {
    addEventListener('online', this.#hurry);
    document.addEventListener('visibilitychange', this.#hurry);
    this.#beat = window.setInterval(() => this.#tick(), BEAT_MS);
    try {
      const kept = await storage.read<Seen>('heads', this.#place);
      this.seen ??= kept ?? null;
    } catch {
      // A private window may have no storage: then this visit starts without memory.
    }
    if (this.#stopped) return;
    this.#trusting = this.#trust();
    this.#connect();
    await this.outbox.resume();
  }

  stop() {
    this.#stopped = true;
    removeEventListener('online', this.#hurry);
    document.removeEventListener('visibilitychange', this.#hurry);
    clearInterval(this.#beat);
    clearTimeout(this.#staleTimer);
    clearTimeout(this.#retry);
    this.outbox.stop();
    this.#socket?.close();
    this.#socket = null;
  }

  get #place() {
    return `${this.account}/${this.session}`;
  }

  #hurry = () => {
    if (document.visibilityState !== 'visible') return;
    this.outbox.wake();
    if (this.#stopped || this.refused) return;
    if (this.#socket?.readyState === WebSocket.OPEN) this.#send();
    else if (!this.#socket) this.#connect();
  };

  #connect() {
    clearTimeout(this.#retry);
    const address = new URL(`/api/sessions/${this.session}/live`, location.href);
    address.protocol = address.protocol.replace('http', 'ws');
    if (this.seen) {
      address.searchParams.set('after', String(this.seen.seq));
      address.searchParams.set('hash', this.seen.hash);
    }
    const socket = new WebSocket(address);
    this.#socket = socket;
    this.#received = null;
    this.#heard = Date.now();
    socket.onopen = () => {
      this.#openedSlowly = Date.now() - this.#heard > SLOW_OPENING_MS;
      this.#heard = Date.now();
      this.#send();
    };
    socket.onmessage = (event) => {
      this.#heard = Date.now();
      this.#backoff.connected();
      this.#markCurrent();
      const message = JSON.parse(event.data as string) as Incoming;
      // No view comes while a session is quiet, and the device's clock may be set meanwhile.
      if ('now' in message) this.#clock.note(message.now);
      this.#work = this.#work.then(() => this.#take(socket, message)).catch(console.error);
    };
    socket.onclose = () => {
      if (this.#socket === socket) void this.#lost();
    };
  }

  #markCurrent() {
    this.stale = false;
    clearTimeout(this.#staleTimer);
    this.#staleTimer = setTimeout(() => (this.stale = true), STALE_MS);
  }

  async #lost() {
    this.#socket = null;
    if (this.#stopped) return;
    this.link = this.view ? 'lost' : 'connecting';
    const wait = this.#backoff.nextWait();
    // A socket that is refused says nothing of the reason; the same question by HTTP does.
    if (this.#backoff.failures > 1) await this.#ask();
    if (this.#stopped || this.refused || this.#socket) return;
    this.#retry = window.setTimeout(() => this.#connect(), wait);
  }

  async #ask() {
    try {
      const view = await get(`/api/sessions/${this.session}/view`);
      if (this.#received === null || !this.#socket) this.#show(view);
    } catch (error) {
      if (error instanceof ApiError && !error.retryable && error.status !== 401) {
        this.refused = error.message;
      }
    }
  }

  #tick() {
    const socket = this.#socket;
    if (socket?.readyState !== WebSocket.OPEN) return;
    const silence = Date.now() - this.#heard;
    const isSlow = this.#openedSlowly || this.reported.line !== 'good';
    if (silence > (isSlow ? SLOW_SILENCE_MS : SILENCE_MS)) {
      // close() alone waits for the other side, which may never answer.
      socket.onclose = null;
      socket.close();
      void this.#lost();
      return;
    }
    // The view may be out of date, although the socket is kept.
    if (silence > SILENCE_MS && this.link === 'open') this.link = 'lost';
    this.#send();
  }

  #send() {
    const beat = { kind: 'beat', ...this.reported, hearing: this.hearing };
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(beat));
  }

  /** Tells the room at once, not with the next beat. */
  report(change: Partial<Reported>) {
    const before = JSON.stringify(this.reported);
    Object.assign(this.reported, change);
    if (JSON.stringify(this.reported) !== before) this.#send();
  }

  #show(view: SessionView) {
    this.#clock.note(view.now);
    this.view = view;
  }

  async #take(socket: WebSocket, message: Incoming) {
    if (this.#socket !== socket) return;
    if (message.kind !== 'snapshot' && this.#received === null) return;
    if (message.kind !== 'beat') {
      this.#received =
        message.kind === 'snapshot' ? message.view : applyPatch(this.#received, message.patch);
      const view = this.#received as unknown as SessionView;
      await this.#witness(message.headers, view);
      this.#show(view);
    }
    if (this.link !== 'open') this.outbox.wake();
    this.link = 'open';
  }

  /** Goes on by the keys that this device has pinned since `keyChange` was installation. */
  async trustAnew(installation: Installation) {
    this.#trusting = this.#trust(installation);
    await this.#witness([], this.view!);
  }

  /** `broken` in words. */
  get alarm(): Alarm | null {
    return this.broken && this.#code!.alarm(this.broken);
  }

  /** The keys pinned at sign-in; a private window without storage trusts this visit's. */
  async #trust(installation = self.installation) {
    if (!installation) return;
    // Nothing is shown unchecked: on a connection that drops, the page waits for its own code.
    this.#code ??= await loadWithRetry(() => import('./log-verifier'));
    if (this.#stopped) return;
    try {
      this.log = await this.#code.createLogVerifier(this.session, this.seen, installation);
    } catch {
      this.broken = { intact: false, at: this.seen?.seq ?? 0, why: 'key' };
    }
  }

  async #witness(headers: EventHeader[], view: SessionView) {
    await this.#trusting;
    const watch = this.log;
    if (!watch || this.broken) return;
    const all = async () => (await get(`/api/sessions/${this.session}/chain`)).headers;
    await watch.headers(headers, all);
    await watch.head(view.head);
    await watch.countersigned(view.witnessed);
    this.broken = watch.broken;
    this.keyChange = watch.awaiting;
    if (watch.broken || !watch.seen || watch.seen.seq === this.seen?.seq) return;
    this.seen = watch.seen;
    await storage.write('heads', this.#place, watch.seen).catch(() => {});
  }

  /** An answer without the installation's signature is none: the act may not be in the log. */
  async #sent(item: Item): Promise<Ack> {
    const ack = await overHttp.send(item);
    await this.#trusting;
    const ballot = item.body[item.path ? 'statement' : 'ballot'];
    const subject = ballot ? await statementHash(ballot as Json) : item.command_id;
    if (this.log && !(await this.log.answered(ack, subject))) {
      this.broken = this.log.broken;
      throw new ApiError('answer_unsigned', t('answerUnsigned'), 400);
    }
    return ack;
  }
}
