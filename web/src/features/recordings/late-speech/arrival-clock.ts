/**
 * Converts this device's time to the recorder's, which dates sound by when it would arrive with the
 * smallest delay. A request measures just that, whatever the way back takes. Pure.
 */

/** Few enough that the drift of a cheap clock does not add up. */
const SAMPLES = 12;

export class ArrivalClock {
  #offsets: number[] = [];

  /** A request left at `sent`, reached the server at its time `arrived`, and was `answered`. */
  observe(sent: number, arrived: number, answered: number) {
    // A smaller offset would put the answer before the arrival: one of the clocks was set since.
    const possible = this.#offsets.filter((offset) => offset >= arrived - answered);
    this.#offsets = [...possible, arrived - sent].slice(-SAMPLES);
  }

  /** To be added to this device's time; null before the first request. */
  get offset(): number | null {
    return this.#offsets.length ? Math.min(...this.#offsets) : null;
  }
}
