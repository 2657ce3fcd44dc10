/** The media room: owns the connection and the publisher, and receives the others' tracks. */
import { RoomEvent, Track, type Participant, type RemoteTrack, type Room } from 'livekit-client';
import type { MediaToken } from '$lib/api/types';
import type { Quality } from '$lib/ui/ConnectionBars.svelte';
import { MediaConnection } from './connection.svelte';
import {
  rateConnection,
  initialVideoPause,
  nextVideoPause,
  type VideoPause,
} from './connection-quality';
import { modeOf, optionsOf, type DataMode } from './data-mode';
import { personOf } from './identity';
import type { JoinOptions } from './join-options';
import { toMediaParticipant, type MediaParticipant } from './participant';
import { Publisher } from './publisher.svelte';
import { RemoteAudio } from './remote-audio';
import { StatsMeter } from './stats';
import { Subscriptions, type Turn } from './subscriptions';

export type { MediaParticipant } from './participant';

const MEASURE_MS = 2000;
/** After any of these something looks different. */
const CHANGES = [
  RoomEvent.ParticipantConnected,
  RoomEvent.ParticipantDisconnected,
  RoomEvent.TrackMuted,
  RoomEvent.TrackUnmuted,
  RoomEvent.TrackPublished,
  RoomEvent.TrackUnpublished,
  RoomEvent.TrackStreamStateChanged,
  RoomEvent.TrackSubscriptionStatusChanged,
  RoomEvent.LocalTrackPublished,
  RoomEvent.LocalTrackUnpublished,
  RoomEvent.ActiveSpeakersChanged,
] as const;

export class MediaRoom {
  readonly connection: MediaConnection;
  readonly publisher: Publisher;
  seats = $state.raw<MediaParticipant[]>([]);
  quality = $state<Quality>('good');
  /** The browser wants a press before it plays sound. */
  silent = $state(false);
  /** The member has the floor, and their sound does not arrive. Set by `watchSpeaking`. */
  cutOff = $state(false);
  /** Another device of the same person is here, and a microphone is open: it will echo. */
  doubled = $state(false);

  #subscriptions = new Subscriptions();
  #meter = new StatsMeter();
  #pictures: VideoPause = initialVideoPause;
  #timer = 0;
  #sounds = new RemoteAudio();

  /** `token` gives a fresh one, for joining and for coming back. */
  constructor(token: () => Promise<MediaToken>, session = '') {
    this.connection = new MediaConnection(token, session, {
      created: (room) => this.#listen(room),
      connected: async (room) => {
        this.#resetQuality();
        this.silent = !room.canPlaybackAudio;
        this.#allow();
        await this.publisher.publish(room);
        this.#draw();
      },
      resumed: () => {
        this.#resetQuality();
        this.#draw();
      },
      dropped: (room, keepTracks) => {
        this.publisher.detach(room, keepTracks);
        this.#sounds.clear();
        this.seats = [];
        this.doubled = false;
      },
    });
    const isHallDevice = () => this.seats.some((seat) => seat.own && seat.room);
    this.publisher = new Publisher(this.connection, this.#draw, isHallDevice);
  }

  async join(wanted: JoinOptions) {
    this.publisher.start(wanted);
    this.#timer = window.setInterval(() => void this.#measure(), MEASURE_MS);
    await this.connection.open();
  }

  async leave() {
    clearInterval(this.#timer);
    await this.publisher.stop(() => this.connection.close());
  }

  get state() {
    return this.connection.state;
  }

  get #room() {
    return this.connection.room;
  }

  /** The others are heard. */
  get hears(): boolean {
    return this.state === 'on' && !this.silent && !this.cutOff;
  }

  get mode(): DataMode {
    return modeOf(this.publisher.wanted);
  }

  /** The own camera costs more than all else, so it goes off when saving begins. */
  async setMode(mode: DataMode) {
    const beginsSaving = this.mode === 'full' && mode !== 'full';
    Object.assign(this.publisher.wanted, optionsOf(mode));
    this.#allow();
    if (beginsSaving) await this.publisher.setCamera(false);
  }

  /** Tells whose turn it is, for a member who sees only the speaker. */
  follow(turn: Turn) {
    this.#subscriptions.turn = turn;
    this.#allow();
  }

  /** Must be called from a press. */
  async sound() {
    await this.#room?.startAudio();
  }

  #listen(room: Room) {
    for (const event of CHANGES) room.on(event, this.#draw);
    // Before media flows: a second of unwanted pictures would block a thin line for much longer.
    room.on(RoomEvent.SignalConnected, () => this.#allow());
    room.on(RoomEvent.TrackSubscribed, (_, one) => this.#subscriptions.subscribed(one));
    room.on(RoomEvent.TrackPublished, () => this.#allow());
    room.on(RoomEvent.TrackSubscribed, (track, _, from) => this.#hear(track, from));
    room.on(RoomEvent.TrackUnsubscribed, (track) => this.#unhear(track));
    this.publisher.attach(room);
    room.on(RoomEvent.AudioPlaybackStatusChanged, () => (this.silent = !room.canPlaybackAudio));
  }

  #hear(track: RemoteTrack, from: Participant) {
    // Whoever sits at two devices would hear themselves.
    if (track.kind === Track.Kind.Audio && !this.#mine(from.identity)) this.#sounds.add(track);
    this.#allow();
    this.#draw();
  }

  #unhear(track: RemoteTrack) {
    this.#sounds.remove(track);
    this.#draw();
  }

  /** Another device of the same person. */
  #mine(identity: string): boolean {
    const person = personOf(identity);
    return person !== null && person === personOf(this.#room?.localParticipant.identity ?? '');
  }

  #draw = () => {
    const room = this.#room;
    if (!room) return;
    const me = room.localParticipant;
    this.publisher.refresh(me);
    this.seats = [me, ...room.remoteParticipants.values()].map((one) =>
      toMediaParticipant(one, one === me),
    );
    const others = this.seats.filter((seat) => !seat.own && this.#mine(seat.identity));
    this.doubled = others.some((seat) => seat.microphone || this.publisher.microphone);
  };

  /** Pictures are asked for only when they are wanted and the connection carries them. */
  #allow() {
    if (this.#room)
      this.#subscriptions.update(this.#room, this.publisher.wanted, this.publisher.paused);
  }

  #resetQuality() {
    if (this.quality === 'none') this.quality = 'good'; // until it is measured
  }

  async #measure() {
    if (this.state === 'joining' || this.state === 'lost') this.connection.diagnose();
    const room = this.#room;
    if (!room || this.state === 'joining') return;
    if (this.state === 'lost') {
      this.quality = 'none';
      return;
    }
    this.#subscriptions.noteSpeaker(room);
    this.#allow();
    const tracks = [...room.remoteParticipants.values(), room.localParticipant].flatMap((one) =>
      [...one.trackPublications.values()].flatMap((publication) => publication.track ?? []),
    );
    const reports = await Promise.all(
      tracks.map((track) => track.getRTCStatsReport().catch(() => undefined)),
    );
    if (this.#room !== room) return;
    const sample = this.#meter.sample(reports.filter((report) => report !== undefined));
    this.quality =
      sample.loss === null && sample.rtt === null ? this.quality : rateConnection(sample);
    this.#pictures = nextVideoPause(this.#pictures, this.quality);
    if (this.#pictures.paused !== this.publisher.paused) await this.#pause(this.#pictures.paused);
  }

  async #pause(paused: boolean) {
    this.publisher.paused = paused;
    this.#allow();
    await this.publisher.applyPause();
    this.#draw();
  }
}
