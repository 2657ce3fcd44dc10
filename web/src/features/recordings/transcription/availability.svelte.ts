/**
 * Whether this session is transcribed and has captions, and whether this device's user wants them.
 */
import { get } from '$lib/api/client';
import { Resource } from '$lib/state/resource.svelte';
import type { WordsOffered } from './types';

const KEY = 'captions';

class Availability {
  #session = '';
  /** A failure hides captions until the connection is back, which the room's banner tells of. */
  readonly status = new Resource(async () => {
    const session = this.#session;
    return { session, offered: await get(`/api/sessions/${session}/recognition`) };
  });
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

  of = (session: string): WordsOffered | undefined =>
    this.status.value?.session === session ? this.status.value.offered : undefined;

  ask(session: string) {
    this.#session = session;
    void this.status.reload();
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

export const availability = new Availability();
