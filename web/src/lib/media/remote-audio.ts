/** Plays remote audio tracks, each in an element of its own. */
import type { RemoteTrack } from 'livekit-client';
import { isWebKit } from '$lib/browser/webkit';
import type { Leveller } from './leveller';

export class RemoteAudio {
  #playing = new Map<RemoteTrack, HTMLMediaElement>();
  #leveller: Promise<Leveller | null> | undefined;

  /** `changed` is called when an element pauses or plays. `isSending`: the microphone is on. */
  constructor(
    private readonly changed: () => void,
    private readonly isSending: () => boolean,
  ) {}

  /** The system has paused an element, as iOS does for a call. */
  get paused(): boolean {
    return [...this.#playing.values()].some((element) => element.paused && !element.ended);
  }

  /** After a call, WebKit can leave an element silent that claims to play, until it is paused. */
  restart() {
    for (const element of this.#playing.values()) {
      if (isWebKit()) element.pause();
      element.play().catch(this.changed);
    }
  }

  add(track: RemoteTrack) {
    // LiveKit reuses elements, which helps WebKit to play. The leveller may have silenced them.
    const element = isWebKit() ? track.attach() : track.attach(new Audio());
    element.hidden = true;
    element.onpause = element.onplay = this.changed;
    document.body.append(element);
    this.#playing.set(track, element);
    // On WebKit, Web Audio can silence or distort a call.
    if (!isWebKit()) this.#leveller ??= this.#startLeveller();
  }

  /** Its code comes after the first sound. Without it, the voices play as they arrive. */
  async #startLeveller(): Promise<Leveller | null> {
    try {
      const { Leveller } = await import('./leveller');
      return new Leveller(this.#playing, this.isSending);
    } catch {
      return null;
    }
  }

  remove(track: RemoteTrack) {
    const element = this.#playing.get(track);
    if (!element) return;
    track.detach(element);
    element.remove();
    this.#playing.delete(track);
  }

  clear() {
    for (const track of [...this.#playing.keys()]) this.remove(track);
    void this.#leveller?.then((leveller) => leveller?.close());
    this.#leveller = undefined;
  }
}
