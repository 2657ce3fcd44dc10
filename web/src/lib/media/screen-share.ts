/** A shared screen, window or tab. A tab's sound is a track of its own, and ends with the picture. */
import {
  LocalAudioTrack,
  LocalVideoTrack,
  Track,
  type LocalParticipant,
  type LocalTrack,
  type TrackPublishOptions,
} from 'livekit-client';
import { CLIP, SCREEN } from './capture';

const SIZE = { width: { max: SCREEN.width }, height: { max: SCREEN.height } };
const REQUEST = {
  video: { ...SIZE, frameRate: CLIP.encoding.maxFramerate },
  // Filters for speech would take music for noise.
  audio: {
    channelCount: 2,
    echoCancellation: false,
    noiseSuppression: false,
    autoGainControl: false,
  },
  // Each of these would send the session's own sound back into it.
  selfBrowserSurface: 'exclude',
  systemAudio: 'exclude',
  windowAudio: 'exclude',
};
const SMOOTH: TrackPublishOptions = {
  screenShareEncoding: CLIP.encoding,
  degradationPreference: 'balanced',
};

export class ScreenShare {
  /** They outlive a lost room, to be published in the next. */
  #tracks: LocalTrack[] = [];
  #options: TrackPublishOptions = {};
  #owner: LocalParticipant | undefined;
  /** Rises at each stop, which also cancels a choice under way. */
  #generation = 0;

  /** Lets the browser ask what to share. What comes with sound is taken for a clip. */
  async choose() {
    void this.stop();
    const generation = this.#generation;
    const stream = await navigator.mediaDevices.getDisplayMedia(REQUEST);
    const [picture] = stream.getVideoTracks();
    const [sound] = stream.getAudioTracks();
    if (!picture || generation !== this.#generation) {
      for (const track of stream.getTracks()) track.stop();
      return;
    }
    // Browsers call a page muted at which nothing moves, and the library would switch it off for
    // the others. This listener comes before the library's.
    for (const track of stream.getTracks())
      track.addEventListener('mute', (event) => event.stopImmediatePropagation());
    picture.addEventListener('ended', () => void this.stop());
    this.#options = sound ? SMOOTH : {};
    this.#add(new LocalVideoTrack(picture), Track.Source.ScreenShare);
    if (sound) {
      picture.contentHint = 'motion';
      this.#add(new LocalAudioTrack(sound), Track.Source.ScreenShareAudio);
    } else {
      const frameRate = SCREEN.encoding.maxFramerate;
      picture.applyConstraints({ ...SIZE, frameRate }).catch(() => {}); // the encoder limits it too
    }
  }

  /** Publishes what was chosen, if anything. */
  async publish(owner: LocalParticipant) {
    this.#owner = owner;
    try {
      for (const track of this.#tracks) {
        if (this.#tracks.includes(track)) await owner.publishTrack(track, this.#options);
        if (!this.#tracks.includes(track)) await owner.unpublishTrack(track); // ended meanwhile
      }
    } catch (error) {
      if (this.#owner === owner) void this.stop();
      throw error;
    }
  }

  detach(keepTracks: boolean) {
    const published = !!this.#owner;
    this.#owner = undefined;
    if (published && !keepTracks) void this.stop();
  }

  async pause(paused: boolean) {
    await Promise.all(this.#tracks.map((track) => (paused ? track.mute() : track.unmute())));
  }

  stop() {
    this.#generation += 1;
    return this.#end(this.#tracks);
  }

  /** The picture goes on. */
  stopSound() {
    return this.#end(this.#tracks.filter((track) => track.kind === Track.Kind.Audio));
  }

  #add(track: LocalTrack, source: Track.Source) {
    track.source = source;
    this.#tracks.push(track);
  }

  async #end(tracks: LocalTrack[]) {
    this.#tracks = this.#tracks.filter((track) => !tracks.includes(track));
    for (const track of tracks) track.stop();
    await Promise.allSettled(tracks.map(async (track) => this.#owner?.unpublishTrack(track)));
  }
}
