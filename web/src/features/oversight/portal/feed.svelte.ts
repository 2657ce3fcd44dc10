/** The board's live data: a WebSocket with reconnection, and polling while that is down. */
import { get } from '$lib/api/client';
import type { CellBoard } from '$lib/api/types';
import { Backoff } from '$lib/api/backoff';
import { Resource } from '$lib/state/resource.svelte';

const POLL_MS = 15_000;

export class BoardFeed {
  readonly #board = new Resource(() => get('/api/officer/board'));
  link = $state<'connecting' | 'open' | 'lost'>('connecting');

  #socket: WebSocket | null = null;
  #timer = 0;

  readonly #backoff = new Backoff();
  #stopped = false;

  get board(): CellBoard | null {
    return this.#board.value;
  }

  get error(): string {
    return this.#board.error;
  }

  /** Called in an effect, with which the polling ends. */
  start() {
    this.#stopped = false;
    this.#board.follow().poll(() => this.link !== 'open' && POLL_MS);
    this.#connect();
  }

  stop() {
    this.#stopped = true;

    clearTimeout(this.#timer);
    this.#socket?.close();
  }

  #connect() {
    const address = new URL('/api/officer/live', location.href);
    address.protocol = address.protocol.replace('http', 'ws');
    const socket = new WebSocket(address);
    this.#socket = socket;
    socket.onopen = () => {
      this.link = 'open';
      this.#backoff.connected();
    };
    socket.onmessage = (event) => {
      this.#board.value = JSON.parse(event.data as string) as CellBoard;
    };
    socket.onclose = () => {
      if (this.#stopped) return;
      this.link = 'lost';
      this.#timer = window.setTimeout(() => this.#connect(), this.#backoff.nextWait());
    };
  }
}

/** The live board, for as long as the component that is being created lives. */
export function followBoard(): BoardFeed {
  const feed = new BoardFeed();
  $effect(() => {
    feed.start();
    return () => feed.stop();
  });
  return feed;
}
