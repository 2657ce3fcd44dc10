/** Plays remote audio tracks, each in an element of its own. */
import type { RemoteTrack } from 'livekit-client';
import { isWebKit } from '$lib/browser/webkit';

export class RemoteAudio {
  #playing = new Map<RemoteTrack, HTMLMediaElement>();

  /** `changed` is called when an element pauses or plays. */
  constructor(private readonly changed: () => void) {}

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
    const element = track.attach();
    element.hidden = true;
    element.onpause = element.onplay = this.changed;
    document.body.append(element);
    this.#playing.set(track, element);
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
  }
}
