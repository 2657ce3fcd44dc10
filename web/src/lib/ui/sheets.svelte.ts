/** A sheet is modal, so the topmost one draws what must stay in reach during a session. */
import type { Snippet } from 'svelte';

class Sheets {
  /** The ids of the open sheets, the topmost first. */
  open = $state.raw<string[]>([]);
  /** Set by the page's notice slot. */
  notices = $state.raw<Snippet>();
  /** Set by the page's stage. */
  controls = $state.raw<Snippet>();
}

export const sheets = new Sheets();
