/** Plays remote audio tracks, each in an element of its own. */
import type { RemoteTrack } from 'livekit-client';

export class RemoteAudio {
  #playing = new Map<RemoteTrack, HTMLMediaElement>();

  add(track: RemoteTrack) {
    const element = track.attach();
    element.hidden = true;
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
