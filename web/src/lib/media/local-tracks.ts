/**
 * Handles local tracks that mute or end by themselves, as in a phone call or when a cable is
 * pulled.
 */
import { Track, TrackEvent, type LocalTrack } from 'livekit-client';
import { limitCameraLayers } from './capture';

export class LocalTracks {
  /** Their device went away; the library mutes what it cannot replace. */
  #taken = new WeakSet<object>();
  #watched = new WeakSet<object>();

  constructor(
    readonly changed: () => void,
    /** Muted, and not because its device went away. */
    readonly muted: (source: Track.Source) => void,
  ) {}

  /** Called at each publication; a track may live through several rooms. */
  watch(track: LocalTrack) {
    const sized = () =>
      track.source === Track.Source.Camera && void limitCameraLayers(track).catch(() => {});
    sized();
    if (this.#watched.has(track)) return;
    this.#watched.add(track);
    track.on(TrackEvent.UpstreamPaused, this.changed);
    track.on(TrackEvent.UpstreamResumed, this.changed);
    track.on(TrackEvent.Ended, () => this.#taken.add(track));
    track.on(TrackEvent.Muted, () => this.#taken.has(track) || this.muted(track.source));
    track.on(TrackEvent.Restarted, () => {
      this.#taken.delete(track);
      sized();
      this.changed();
    });
  }

  /** Nothing could take its device's place. */
  taken(track: Track | undefined): boolean {
    return !!track?.isMuted && this.#taken.has(track);
  }

  /** Switched on, and giving nothing. */
  withheld(track: Track | undefined): boolean {
    return (
      this.taken(track) || (!!track && !track.isMuted && (track as LocalTrack).isUpstreamPaused)
    );
  }
}
