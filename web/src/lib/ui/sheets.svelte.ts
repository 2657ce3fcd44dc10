/** A sheet is modal, so the topmost one draws what must stay in reach during a session. */
import type { Snippet } from 'svelte';

class Sheets {
  /** The ids of the open sheets, the topmost first. */
  open = $state.raw<string[]>([]);
  /** Set by the page's notice slot. */
  notices = $state.raw<Snippet>();
  /** Set by the page's stage. */
  controls = $state.raw<Snippet<[inSheet: boolean]>>();
  /** A plain copy of `open`: during a teardown, state still reads as it was before the update. */
  #ids: string[] = [];

  add(id: string) {
    this.open = this.#ids = [id, ...this.#ids];
  }

  remove(id: string) {
    this.open = this.#ids = this.#ids.filter((other) => other !== id);
  }
}

export const sheets = new Sheets();
