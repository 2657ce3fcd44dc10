/** The waits between attempts to connect, for every socket and for the media room. */
const WAITS_MS = [300, 1000, 2000, 4000, 8000];
/** A connection that ends sooner is one more failure, whatever it delivered. */
const STABLE_MS = 5000;

export class Backoff {
  failures = 0;
  #connectedAt: number | undefined;

  /** The connection works. Calling it again changes nothing. */
  connected() {
    this.#connectedAt ??= performance.now();
  }

  /** The connection has ended. Returns whether it was stable, which clears the failures. */
  ended(): boolean {
    const stable = performance.now() - (this.#connectedAt ?? Infinity) >= STABLE_MS;
    if (stable) this.failures = 0;
    this.#connectedAt = undefined;
    return stable;
  }

  /** Counts a failure. The wait is scattered, so that not everybody returns at once. */
  nextWait(): number {
    this.ended();
    return WAITS_MS[Math.min(this.failures++, WAITS_MS.length - 1)]! * (0.7 + 0.6 * Math.random());
  }
}
