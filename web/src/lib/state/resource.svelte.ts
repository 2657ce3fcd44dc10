/** Server data for a page: loading, reloading and polling, with responses applied in order. */
import { untrack } from 'svelte';
import { ApiError, errorCode, errorMessage } from '../api/client';

/** Returns null when there is nothing to load yet. */
type Loader<T> = () => Promise<T> | null;

export class Resource<T> {
  #value = $state.raw<T | null>(null);
  #failure = $state.raw<{ cause: unknown } | null>(null);
  /** Requests are numbered; the outcome of one numbered up to `#applied` is out of date. */
  #started = 0;
  #applied = 0;
  #pending = 0;

  /** For state that outlives a page. Components call `resource()`. */
  constructor(private readonly load: Loader<T>) {}

  /** The last good response. A failed reload leaves it in place. */
  get value(): T | null {
    return this.#value;
  }

  /** Takes newer data, such as the response to a change. Requests under way are then ignored. */
  set value(value: T | null) {
    this.#applied = this.#started;
    this.#value = value;
    this.#failure = null;
  }

  /** The message to show while the last request has failed. */
  get error(): string {
    return this.#failure ? errorMessage(this.#failure.cause) : '';
  }

  /** The server's code for that failure. */
  get code(): string {
    return errorCode(this.#failure?.cause);
  }

  /** `error`, unless it is a 4xx: for optional data that some readers may not see. */
  get outage(): string {
    const cause = this.#failure?.cause;
    return cause instanceof ApiError && cause.status >= 400 && cause.status < 500 ? '' : this.error;
  }

  /** Never rejects: a failure is in `error`. */
  reload = (): Promise<void> => untrack(() => this.#request());

  /** Loads now and whenever state that the loader reads changes, while the component lives. */
  follow({ clear = false } = {}): this {
    $effect(() => {
      if (clear) this.value = null;
      void this.#request();
      return () => (this.#applied = this.#started);
    });
    return this;
  }

  /**
   * Reloads at an interval in milliseconds (false: not now), while the component lives. It waits
   * while a request is under way, and while the page is hidden unless `whileHidden` is set.
   */
  poll(every: number | (() => number | false), { whileHidden = false } = {}): this {
    const interval = $derived(typeof every === 'number' ? every : every());
    $effect(() => {
      if (!interval) return;
      let due = false;
      const reloadIfDue = () => {
        if (!due || this.#pending || (document.hidden && !whileHidden)) return;
        due = false;
        void this.reload();
      };
      const timer = setInterval(() => {
        due = true;
        reloadIfDue();
      }, interval);
      document.addEventListener('visibilitychange', reloadIfDue);
      return () => {
        clearInterval(timer);
        document.removeEventListener('visibilitychange', reloadIfDue);
      };
    });
    return this;
  }

  async #request() {
    const number = ++this.#started;
    const apply = (change: () => void) => {
      if (number <= this.#applied) return;
      this.#applied = number;
      this.#failure = null;
      change();
    };
    this.#pending++;
    try {
      const response = this.load();
      const value = await response;
      apply(() => response && (this.#value = value));
    } catch (cause) {
      apply(() => (this.#failure = { cause }));
    } finally {
      this.#pending--;
    }
  }
}

/**
 * A resource of the component that is being created. With `clear`, a change of what the loader
 * reads empties the value until the new one arrives.
 */
export const resource = <T>(load: Loader<T>, options?: { clear: boolean }) =>
  new Resource(load).follow(options);
