/** Which tracks of the others this device asks for, and in which form. */
import {
  Track,
  TrackEvent,
  VideoQuality,
  type RemoteParticipant,
  type RemoteTrackPublication,
  type Room,
} from 'livekit-client';
import type { SessionView } from '$lib/api/types';
import { isRoomDevice, personOf } from './identity';
import type { JoinOptions } from './join-options';

export type Turn = Pick<SessionView, 'floor'> & Partial<Pick<SessionView, 'chair' | 'people'>>;

/** Fields of UpdateTrackSettings that replace the library's. */
type Overrides = Partial<Record<'fps' | 'priority' | 'quality' | 'width' | 'height', number>>;

/** A limit of packets a second asks our engine for compact audio. LiveKit ignores it. */
const COMPACT: Overrides = { fps: 10 };
const PREFERRED: Overrides = { priority: 1 };
const SMALLEST: Overrides = { quality: VideoQuality.LOW, width: 0, height: 0 };

export class Subscriptions {
  turn: Turn = { floor: null };
  /** The identity that was last heard. */
  #heard = '';
  #overrides = new WeakMap<RemoteTrackPublication, Overrides>();

  /** Call every few seconds, not at each word: changing the picture costs a negotiation. */
  noteSpeaker(room: Room) {
    const speakers = room.activeSpeakers.filter((one) => !one.isLocal).map((one) => one.identity);
    if (!speakers.includes(this.#heard)) this.#heard = speakers[0] ?? this.#heard;
  }

  /** `paused`: the connection carries no pictures at all. */
  update(room: Room, { pictures, speaker }: JoinOptions, paused: boolean) {
    const all = [...room.remoteParticipants.values()];
    const shown = speaker ? this.#speaker(all.filter((one) => one.isCameraEnabled)) : undefined;
    const leading = this.#holder(all.filter((one) => one.isMicrophoneEnabled));
    for (const one of all) {
      for (const publication of one.trackPublications.values()) {
        const leads = one === leading && publication.source !== Track.Source.ScreenShareAudio;
        const voice = { ...((paused || !pictures) && COMPACT), ...(leads && PREFERRED) };
        // A member who only listens still sees a shared screen.
        const whole = pictures || publication.source === Track.Source.ScreenShare;
        const audio = publication.kind === Track.Kind.Audio;
        const want = audio || (!paused && (whole || one === shown));
        const changed = publication.isDesired !== want;
        // Not setEnabled: that would also ask for pictures which no tile shows.
        if (changed) publication.setSubscribed(want);
        if (want) this.#request(publication, audio ? voice : whole ? {} : SMALLEST, changed);
      }
    }
  }

  /** A request made before the engine had set up the subscription is lost, and so is repeated. */
  subscribed(publication: RemoteTrackPublication) {
    if (!publication.isDesired) publication.setSubscribed(false);
    else if (this.#overrides.has(publication)) publication.emitTrackUpdate();
  }

  /** The library's own setters refuse audio, and cannot be undone. */
  #request(publication: RemoteTrackPublication, overrides: Overrides, again: boolean) {
    const before = this.#overrides.get(publication);
    if (!before && !Object.keys(overrides).length) return;
    if (!again && JSON.stringify(before) === JSON.stringify(overrides)) return;
    if (!before) {
      publication.prependListener(TrackEvent.UpdateSettings, (settings) =>
        Object.assign(settings, this.#overrides.get(publication)),
      );
    }
    this.#overrides.set(publication, overrides);
    publication.emitTrackUpdate();
  }

  /** The camera of whoever holds the floor, else of who was last heard, else of the chair. */
  #speaker(cameras: RemoteParticipant[]) {
    const heard = !this.turn.floor && cameras.find((one) => one.identity === this.#heard);
    return heard || this.#holder(cameras);
  }

  /** The device of whoever holds the floor, else of the chair; it may be the meeting room's. */
  #holder(devices: RemoteParticipant[]) {
    const { floor, chair, people } = this.turn;
    const person = floor?.person ?? chair ?? '';
    const inRoom = people?.find((one) => one.id === person)?.place === 'in_room';
    return (
      devices.find((one) => personOf(one.identity) === person) ??
      devices.find((one) => inRoom && isRoomDevice(one.identity))
    );
  }
}
