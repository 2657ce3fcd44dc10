/** Whether this device blurs its camera's background. The code for it is loaded on first use. */
import { Remembered } from '$lib/state/remembered.svelte';
import type { Blurrer, Segmenter } from './blurrer';

const KEY = 'blur';

/** Blur is chosen and cannot be had. */
export class BlurFailed extends Error {}

class Blur {
  /** While it is `failed`, no picture is sent. */
  state = $state<'idle' | 'loading' | 'failed'>('idle');
  #wanted = new Remembered(KEY, false);
  #segmenter: Segmenter | null = null;
  #listeners = new Set<() => void>();

  constructor() {
    // Chosen in another window of this device. Only this window's own user may take it back.
    globalThis.addEventListener?.('storage', ({ key, newValue }) => {
      if (key === KEY && newValue === 'true' && !this.wanted) this.choose(true);
    });
  }

  get wanted(): boolean {
    return this.#wanted.value;
  }

  /** Choosing it again after a failure tries again. */
  choose(wanted: boolean) {
    this.#wanted.value = wanted;
    this.#settle('idle');
  }

  /** Calls `changed` at each choice and each failure, until the answer is called. */
  watch(changed: () => void): () => void {
    this.#listeners.add(changed);
    return () => this.#listeners.delete(changed);
  }

  /** Null if blur is not chosen, or no longer when it has been loaded. */
  async blurrer(): Promise<Blurrer | null> {
    if (!this.wanted) return null;
    this.state = 'loading';
    let segmenter: Segmenter | undefined;
    const current = () => this.wanted && (!segmenter || segmenter === this.#segmenter);
    try {
      const code = await import('./blurrer');
      if (!this.wanted) return null;
      segmenter = this.#segmenter ??= new code.Segmenter();
      await segmenter.ready();
      this.state = 'idle';
      return new code.Blurrer(segmenter, () => current() && this.#settle('failed'));
    } catch {
      if (current()) this.#settle('failed');
      if (this.#failed) throw new BlurFailed('no blur');
      return this.blurrer(); // another choice ended this attempt
    }
  }

  get #failed(): boolean {
    return this.state === 'failed';
  }

  #settle(state: 'idle' | 'failed') {
    this.state = state;
    this.#segmenter?.close();
    this.#segmenter = null;
    for (const changed of [...this.#listeners]) changed();
  }
}

export const blur = new Blur();
