/** The hall device's pairing, stored on this device, and the renewal of its check-in code. */
import { Action } from '$lib/state/action.svelte';
import { post, ApiError, errorMessage } from '$lib/api/client';
import type { MediaToken, RoomDevice } from '$lib/api/types';

const PLACE = 'room-device';
const AGAIN_MS = 5000;
/** Just after the half minute, so that the new code is already there. */
const AFTER_CHANGE_MS = 300;

function kept(): string {
  try {
    return localStorage.getItem(PLACE) ?? '';
  } catch {
    return '';
  }
}

function keep(key: string) {
  try {
    if (key) localStorage.setItem(PLACE, key);
    else localStorage.removeItem(PLACE);
  } catch {
    // No storage: after a reload the device must be paired again.
  }
}

const endsPairing = (error: unknown) =>
  error instanceof ApiError && !error.retryable && error.status !== 429;

export class HallDevice {
  screen = $state.raw<RoomDevice | null>(null);
  /** When the shown code ends, in milliseconds of this device's clock. */
  until = $state(0);
  /** Also holds why a pairing has ended. */
  readonly pairing = new Action();
  /** The connection is away; what is shown may be old. */
  lost = $state(false);
  /** Requests are numbered, so that a late response neither replaces a newer one nor follows `stop`. */
  #requested = 0;
  #shown = 0;

  #timer = 0;
  #key = kept();

  get paired() {
    return this.screen !== null || this.#key !== '';
  }

  async start() {
    if (this.#key) await this.#refresh();
  }

  stop() {
    this.#shown = this.#requested;
    clearTimeout(this.#timer);
  }

  pair(code: string) {
    return this.pairing.run(async () => this.#show(await post('/api/room-device', { code })));
  }

  forget() {
    this.stop();
    this.#key = '';
    keep('');
    this.screen = null;
    this.pairing.error = '';
  }

  /** A fresh token, for joining and for coming back. */
  token = async (): Promise<MediaToken> => {
    const number = ++this.#requested;
    const screen = await post('/api/room-device/screen', { key: this.#key }).catch(
      (error: unknown) => {
        if (number > this.#shown) this.lost = !endsPairing(error);
        throw error;
      },
    );
    if (number > this.#shown) {
      this.#shown = number;
      this.#show(screen);
    }
    return screen.media;
  };

  #show(screen: RoomDevice) {
    this.screen = screen;
    this.#key = screen.key;
    keep(screen.key);
    this.lost = false;
    this.until = Date.now() + screen.code_seconds_left * 1000;
    // Before the roll call there is no code yet: look more often.
    const wait = screen.code ? screen.code_seconds_left * 1000 + AFTER_CHANGE_MS : AGAIN_MS;
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => void this.#refresh(), wait);
  }

  async #refresh() {
    const shown = this.#shown;
    try {
      await this.token();
    } catch (error) {
      if (shown !== this.#shown) return;
      if (endsPairing(error)) {
        this.forget();
        this.pairing.error = errorMessage(error);
        return;
      }
      clearTimeout(this.#timer);
      this.#timer = window.setTimeout(() => void this.#refresh(), AGAIN_MS);
    }
  }
}
