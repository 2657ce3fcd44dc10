/** The server's time, from the times in its messages. A slow line delivers these late. */

/** A message may be this much later than the promptest, and still confirm it. */
const USUAL_DELAY_MS = 2000;
/** Longer than a socket may stall. Without a confirmation, the server's clock was set back. */
const TRUSTED_MS = 60_000;
const DEVICE_CLOCK_SET_MS = 1000;

export class ServerClock {
  #offset = 0;
  #confirmedAt = -Infinity;
  /** When this page was opened, by the device's clock. It moves if that clock is set. */
  #pageOpenedAt = 0;

  /** In milliseconds since 1970. */
  now(): number {
    return Date.now() + this.#offset;
  }

  /** `sentAt`: the server's time in a message that has just arrived. */
  note(sentAt: string) {
    const elapsed = performance.now();
    const pageOpenedAt = Date.now() - elapsed;
    const wasSet = Math.abs(pageOpenedAt - this.#pageOpenedAt) > DEVICE_CLOCK_SET_MS;
    this.#pageOpenedAt = pageOpenedAt;

    const offset = Date.parse(sentAt) - Date.now();
    const isTrusted = !wasSet && elapsed - this.#confirmedAt < TRUSTED_MS;
    if (offset > this.#offset || !isTrusted) this.#offset = offset;
    if (this.#offset - offset < USUAL_DELAY_MS) this.#confirmedAt = elapsed;
  }
}
