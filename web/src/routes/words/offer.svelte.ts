/** Whether this session has captions, and whether the owner of this device wants them. */
import { get } from '$lib/api/client';
import type { WordsOffered } from './types';

const KEY = 'captions';

class Offer {
  #told = $state.raw<Record<string, WordsOffered>>({});
  wanted = $state(false);
  /** On this page, and not only remembered. */
  pressed = false;

  constructor() {
    try {
      this.wanted = localStorage.getItem(KEY) === 'on';
    } catch {
      // No storage in this window: the choice lasts as long as the page.
    }
  }

  of = (session: string): WordsOffered | undefined => this.#told[session];

  ask(session: string) {
    get<WordsOffered>(`/api/sessions/${session}/recognition`).then(
      (told) => (this.#told = { [session]: told }),
      () => {}, // asked again when the line is back
    );
  }

  toggle = () => {
    this.pressed = true;
    this.wanted = !this.wanted;
    try {
      localStorage.setItem(KEY, this.wanted ? 'on' : 'off');
    } catch {
      // As above.
    }
  };
}

export const offer = new Offer();
