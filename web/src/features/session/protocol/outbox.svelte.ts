/**
 * The outbox of commands: each is stored on this device before it is sent, retried with the same id
 * after a drop, and removed only when the server has confirmed or refused it. A refusal that comes late
 * is kept here, because the screen that gave the command may have changed or gone by then.
 */
import { ApiError, errorCode, postCommand } from '$lib/api/client';
import type { Ack } from '$lib/api/types';
import * as storage from './storage';

type Body = Record<string, unknown>;

export interface Item {
  command_id: string;
  session: string;
  account: string;
  /** Name of the command route. */
  name: string;
  /** Its address under the session's, where it has a route of its own. That takes no id. */
  path?: string;
  body: Body;
  /** When it was kept on this device, in milliseconds. */
  kept: number;
}

interface Transport {
  send(item: Item): Promise<Ack>;
}

export interface Refusal {
  item: Item;
  error: unknown;
}

/** An answer that takes longer is late. */
const PROMPT_MS = 5000;
const WAITS_MS = [500, 1000, 2000, 4000, 8000];

export const overHttp: Transport = {
  send: ({ session, name, path, command_id, body }) =>
    postCommand(session, path ?? `commands/${name}`, path ? body : { command_id, ...body }),
};

interface Waiting {
  resolve(ack: Ack): void;
  reject(why: unknown): void;
}

export class Outbox {
  /** What the server has not yet confirmed, oldest first. */
  pending = $state.raw<Item[]>([]);
  /** The connection failed at the last try. */
  held = $state(false);
  /** What an earlier page left behind is in `pending`. */
  resumed = $state(false);
  /** Late refusals, until each is dismissed, its command is given again or its reason is gone. */
  refusals = $state.raw<Refusal[]>([]);
  /** By a command's name, its place in the log when it was last confirmed. */
  confirmed = $state<Record<string, number>>({});

  #waiting = new Map<string, Waiting>();
  #lastPrepared: Promise<unknown> = Promise.resolve();
  #running = false;
  #wake: (() => void) | null = null;
  #stopped = false;

  constructor(
    readonly session: string,
    readonly account: string,
    readonly transport: Transport = overHttp,
    /** Told of every end, also for commands kept from before a reload. */
    readonly ended: (item: Item, ack: Ack | null, why?: ApiError) => Promise<void> = async () => {},
  ) {}

  /** Sends what an earlier page or a dead battery left behind. */
  async resume(): Promise<void> {
    const kept = await storage.readAll<Item>('outbox').catch(() => []);
    this.resumed = true;
    const mine = kept
      .filter((item) => item.session === this.session && item.account === this.account)
      .filter((item) => !this.pending.some((known) => known.command_id === item.command_id))
      .sort((a, b) => a.kept - b.kept);
    if (!mine.length) return;
    this.pending = [...mine, ...this.pending];
    void this.#run();
  }

  /**
   * Resolves when the server has confirmed it durable; rejects with a `ApiError`. A body that must
   * first be signed is given as a function, and commands given meanwhile are sent after it.
   */
  async give(name: string, body: Body | (() => Promise<Body>) = {}): Promise<Ack> {
    const preparing = this.#lastPrepared.then(async () => {
      const item = this.item(name, typeof body === 'function' ? await body() : body);
      // Without a disk it is sent all the same; only a reload would forget it.
      await this.keep(item).catch(() => {});
      return item;
    });
    this.#lastPrepared = preparing.catch(() => {});
    return this.send(await preparing);
  }

  item(name: string, body: Body): Item {
    const command_id = crypto.randomUUID();
    const { session, account } = this;
    return { command_id, session, account, name, body, kept: Date.now() };
  }

  /** From now on it will be sent, by this page or the next. What tells of it is kept with it. */
  keep(item: Item, ...more: storage.Entry[]): Promise<void> {
    return storage.writeTogether({ store: 'outbox', key: item.command_id, value: item }, ...more);
  }

  /** What is kept. */
  send(item: Item): Promise<Ack> {
    this.refusals = this.refusals.filter((refusal) => !isSameAct(refusal.item, item));
    this.pending = [...this.pending, item];
    const answer = new Promise<Ack>((resolve, reject) =>
      this.#waiting.set(item.command_id, { resolve, reject }),
    );
    void this.#run();
    return answer;
  }

  has(name: string): Item | undefined {
    return this.pending.find((item) => item.name === name);
  }

  dismiss(refusal: Refusal) {
    this.refusals = this.refusals.filter((other) => other !== refusal);
  }

  /** The connection is back: try now, not when the pause ends. */
  wake() {
    this.#wake?.();
  }

  stop() {
    this.#stopped = true;
    this.#wake?.();
  }

  async #run() {
    if (this.#running) return;
    this.#running = true;
    let failures = 0;
    for (let item = this.pending[0]; item && !this.#stopped; item = this.pending[0]) {
      let ack: Ack | null = null;
      let error: unknown;
      try {
        ack = await this.transport.send(item);
      } catch (why) {
        error = why;
      }
      this.held = !ack && !lasting(error, failures);
      if (this.held) {
        await this.#pause(WAITS_MS[Math.min(failures++, WAITS_MS.length - 1)] ?? 8000);
      } else {
        if (!ack && (failures || this.#isLate(item))) {
          this.refusals = [...this.refusals, { item, error }];
        }
        failures = 0;
        await this.#end(item, ack, error);
      }
    }
    this.#running = false;
  }

  #isLate({ command_id, kept }: Item): boolean {
    return !this.#waiting.has(command_id) || Date.now() - kept > PROMPT_MS;
  }

  async #end(item: Item, ack: Ack | null, error?: unknown) {
    await this.ended(item, ack, error instanceof ApiError ? error : undefined).catch(() => {});
    // What stays is sent again after a reload, and answered as it was now.
    await storage.remove('outbox', item.command_id).catch(() => {});
    if (ack) this.confirmed[item.name] = ack.seq;
    if (ack && item.name === 'check-in') {
      this.refusals = this.refusals.filter(({ error }) => errorCode(error) !== 'not_checked_in');
    }
    this.pending = this.pending.filter((other) => other.command_id !== item.command_id);
    // Read after the awaits, because the same command may have been sent again during them.
    const waiting = this.#waiting.get(item.command_id);
    this.#waiting.delete(item.command_id);
    if (ack) waiting?.resolve(ack);
    else waiting?.reject(error);
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resume) => {
      const timer = setTimeout(() => this.#wake?.(), ms);
      this.#wake = () => {
        clearTimeout(timer);
        this.#wake = null;
        resume();
      };
    });
  }
}

const isSameAct = (a: Item, b: Item) => a.name === b.name && a.body.person === b.body.person;

/**
 * Asking again will not change it. Too many requests and server faults may pass; so may a fault of
 * this page, but it must not hold up for good what comes after.
 */
const lasting = (why: unknown, failures: number) =>
  why instanceof ApiError
    ? !why.retryable && why.status !== 429 && why.status < 500
    : failures >= WAITS_MS.length;
