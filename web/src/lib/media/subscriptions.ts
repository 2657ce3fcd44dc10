/** Which tracks of the others this device asks for, and in which form. */
import { Track, VideoQuality, type RemoteTrackPublication, type Room } from 'livekit-client';
import type { SessionView } from '$lib/api/types';
import { isRoomDevice, personOf } from './identity';
import type { JoinOptions } from './join-options';

export type Turn = Pick<SessionView, 'floor'> & Partial<Pick<SessionView, 'chair' | 'people'>>;

/** A limit of packets a second asks our engine for compact audio. LiveKit ignores it. */
const AUDIO_PACKETS = 10;

export class Subscriptions {
  turn: Turn = { floor: null };
  /** The identity that was last heard. */
  #heard = '';
  /** What the engine was last told about each track. */
  #reduced = new WeakMap<RemoteTrackPublication, boolean>();
  /** Until then, the engine's defaults need no request. */
  #hasReduced = false;

  /** Call every few seconds, not at each word: changing the picture costs a negotiation. */
  noteSpeaker(room: Room) {
    const speakers = room.activeSpeakers.filter((one) => !one.isLocal).map((one) => one.identity);
    if (!speakers.includes(this.#heard)) this.#heard = speakers[0] ?? this.#heard;
  }

  /** `paused`: the connection carries no pictures at all. */
  update(room: Room, { pictures, speaker }: JoinOptions, paused: boolean) {
    const shown = speaker ? this.#speaker(room) : undefined;
    for (const one of room.remoteParticipants.values()) {
      for (const publication of one.trackPublications.values()) {
        // A shared page is content, not company: who only listens still sees it.
        const screen = publication.source === Track.Source.ScreenShare;
        const audio = publication.kind === Track.Kind.Audio;
        const want = audio || (!paused && (screen || pictures || one === shown));
        // Not setEnabled: that would also ask for pictures which no tile shows.
        if (publication.isDesired !== want) publication.setSubscribed(want);
        if (!want) this.#reduced.delete(publication);
        else if (!screen) this.#request(publication, !pictures);
      }
    }
  }

  /** A request made before the engine had set up the subscription is lost, and so is repeated. */
  subscribed(publication: RemoteTrackPublication) {
    this.#reduced.delete(publication);
    if (!publication.isDesired) publication.setSubscribed(false);
  }

  #request(publication: RemoteTrackPublication, reduced: boolean) {
    this.#hasReduced ||= reduced;
    if (!this.#hasReduced || this.#reduced.get(publication) === reduced) return;
    this.#reduced.set(publication, reduced);
    // The library's setVideoFPS refuses audio, and its setVideoQuality cannot be undone.
    const [key, value] =
      publication.kind === Track.Kind.Audio
        ? ['fps', AUDIO_PACKETS]
        : ['requestedMaxQuality', VideoQuality.LOW];
    Object.assign(publication, { [key]: reduced ? value : undefined });
    publication.emitTrackUpdate();
  }

  /** The camera of whoever holds the floor, else of who was last heard, else of the chair. */
  #speaker(room: Room) {
    const { floor, chair, people } = this.turn;
    const cameras = [...room.remoteParticipants.values()].filter((one) => one.isCameraEnabled);
    const of = (person: string) =>
      cameras.find((one) => personOf(one.identity) === person) ??
      (people?.find((one) => one.id === person)?.place === 'in_room'
        ? cameras.find((one) => isRoomDevice(one.identity))
        : undefined);
    if (floor) return of(floor.person);
    return cameras.find((one) => one.identity === this.#heard) ?? of(chair ?? '');
  }
}
