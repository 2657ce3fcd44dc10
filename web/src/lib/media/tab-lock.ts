/**
 * A lock that lets one tab of a browser be in a media room. The newest tab holds it, and when that
 * one closes it passes back to another.
 */
export class TabLock {
  #waits: AbortController | null = null;
  #end: (() => void) | null = null;
  readonly #name: string;

  /** `mine` is called once no other window of this browser has the place. */
  constructor(
    session: string,
    readonly mine: () => void,
  ) {
    this.#name = session && `sound:${session}`;
  }

  take() {
    // Older browsers have no such locks: there a press brings the sound back.
    if (!this.#name || !navigator.locks || this.#waits || this.#end) return;
    const waits = (this.#waits = new AbortController());
    const held = () => {
      this.#waits = null;
      const ended = new Promise<void>((end) => (this.#end = end));
      this.mine();
      return ended;
    };
    navigator.locks.request(this.#name, { signal: waits.signal }, held).catch(() => {}); // given up
  }

  leave() {
    this.#waits?.abort();
    this.#end?.();
    this.#waits = this.#end = null;
  }
}
