/** The media room: owns the connection and the publisher, and receives the others' tracks. */
import { RoomEvent, Track, type Participant, type RemoteTrack, type Room } from 'livekit-client';
import type { MediaToken } from '$lib/api/types';
import type { Quality } from '$lib/ui/ConnectionBars.svelte';
import { MediaConnection } from './connection.svelte';
import { rateConnection } from './connection-quality';
import { modeOf, optionsOf, type DataMode } from './data-mode';
import { personOf } from './identity';
import type { JoinOptions } from './join-options';
import { LinePolicy, type Use } from './line-policy';
import { MicrophoneEncoder } from './microphone-encoder';
import { toMediaParticipant, type MediaParticipant } from './participant';
import { Publisher } from './publisher.svelte';
import { Reception } from './reception';
import { RemoteAudio } from './remote-audio';
import { SilenceWatch, type Silence } from './silence';
import { StatsMeter } from './stats';
import type { MediaStore } from './store.svelte';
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
  readonly store: MediaStore;
  seats = $state.raw<MediaParticipant[]>([]);
  quality = $state<Quality>('good');
  /** The member has the floor, and their sound does not arrive. `watchSpeaking` reports it. */
  readonly cutOff: boolean;
  /** The member has the floor, and the engine reports that their sound arrives with little loss. */
  heard = $state(false);
  /** Another device of the same person is here, and a microphone is open: it will echo. */
  doubled = $state(false);
  silence = $state<Silence>('');

  #silence = new SilenceWatch();
  #reception = new Reception();
  #subscriptions = new Subscriptions();
  #meter = new StatsMeter();
  #line = new LinePolicy();
  #encoder: MicrophoneEncoder | undefined;
  #timer = 0;
  #sounds = new RemoteAudio(
    () => this.#checkPlayback(),
    () => this.publisher.microphone,
  );

  /** `token` gives a fresh one, for joining and for coming back. */
  constructor(token: () => Promise<MediaToken>, session = '') {
    const isHallDevice = () => this.seats.some((seat) => seat.own && seat.room);
    this.publisher = new Publisher(this.#draw, isHallDevice);
    this.store = this.publisher.store;
    this.cutOff = $derived(this.store.state.cutOff);
    this.connection = new MediaConnection(token, session, this.store, {
      created: (room) => this.#listen(room),
      connected: async () => {
        this.#resetQuality();
        // On iOS this also starts the silent track without which a listener's sound is blocked.
        void this.#play();
        this.#allow();
        await this.#judgeNewLine();
        await this.publisher.connected();
        this.#draw();
      },
      resumed: () => {
        this.#resetQuality();
        this.#draw();
      },
      dropped: (keepTracks) => {
        this.publisher.detach(keepTracks);
        this.#sounds.clear();
        this.#checkPlayback();
        this.seats = [];
        this.doubled = false;
      },
    });
  }

  async join(wanted: JoinOptions) {
    this.publisher.start(wanted);
    this.#timer = window.setInterval(() => void this.#measure(), MEASURE_MS);
    document.addEventListener('visibilitychange', this.resume);
    addEventListener('focus', this.resume);
    await this.connection.open();
  }

  async leave() {
    clearInterval(this.#timer);
    document.removeEventListener('visibilitychange', this.resume);
    removeEventListener('focus', this.resume);
    this.publisher.stop();
    await this.connection.close();
  }

  get state() {
    return this.connection.state;
  }

  get #room() {
    return this.connection.room;
  }

  /** The others are heard. */
  get hears(): boolean {
    return this.state === 'on' && !this.store.state.silent && !this.cutOff;
  }

  /** Whatever the others said since the last call was not played here. */
  async missedSound(): Promise<boolean> {
    if (!this.#room || this.store.state.silent) return true;
    return this.#reception.isLacking(this.#room, this.state === 'on');
  }

  get mode(): DataMode {
    return modeOf(this.publisher.wanted);
  }

  /** By the member's choice, or because the line has little room beside the sound. */
  get savesData(): boolean {
    const isThin = this.store.state.weak || this.quality === 'fair' || this.quality === 'poor';
    return this.mode !== 'full' || isThin;
  }

  /** The own camera costs more than all else, so it goes off when saving begins. */
  async setMode(mode: DataMode) {
    const beginsSaving = this.mode === 'full' && mode !== 'full';
    Object.assign(this.publisher.options, optionsOf(mode));
    this.#allow();
    if (beginsSaving) await this.publisher.setCamera(false);
  }

  /** Tells whose turn it is, for a member who sees only the speaker. */
  follow(turn: Turn) {
    this.#subscriptions.turn = turn;
    this.#checkSilence();
    this.#allow();
  }

  /** Plays the others' sound. The browser may refuse unless a press calls this. */
  async #play() {
    await this.#room?.startAudio().catch(() => {});
    this.#checkPlayback();
  }

  #checkPlayback() {
    this.store.set('silent', this.#room?.canPlaybackAudio === false || this.#sounds.paused);
  }

  /** Brings sound back in both directions after a call, a locked screen or another app. */
  resume = () => {
    if (document.hidden || this.state !== 'on') return;
    this.#sounds.restart();
    void this.#play();
    this.publisher.recover();
  };

  #listen(room: Room) {
    for (const event of CHANGES) room.on(event, this.#draw);
    // Before media flows: a second of unwanted pictures would block a thin line for much longer.
    room.on(RoomEvent.SignalConnected, () => this.#allow());
    room.on(RoomEvent.TrackSubscribed, (_, one) => this.#subscriptions.subscribed(one));
    room.on(RoomEvent.TrackPublished, () => this.#allow());
    room.on(RoomEvent.TrackSubscribed, (track, _, from) => this.#hear(track, from));
    room.on(RoomEvent.TrackUnsubscribed, (track) => this.#unhear(track));
    this.#encoder = new MicrophoneEncoder(room, this.#line.microphoneStep);
    this.publisher.attach(room);
    room.on(RoomEvent.AudioPlaybackStatusChanged, () => this.#checkPlayback());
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
    this.publisher.refresh();
    this.seats = [me, ...room.remoteParticipants.values()].map((one) =>
      toMediaParticipant(one, one === me),
    );
    const others = this.seats.filter((seat) => !seat.own && this.#mine(seat.identity));
    this.doubled = others.some((seat) => seat.microphone || this.publisher.microphone);
    this.#checkSilence();
  };

  #checkSilence() {
    const room = this.#room;
    const all = room ? [room.localParticipant, ...room.remoteParticipants.values()] : [];
    const clip = all.some((one) => one.getTrackPublication(Track.Source.ScreenShareAudio));
    const excused = !this.hears || this.store.state.slip;
    const { turn } = this.#subscriptions;
    this.silence = this.#silence.check(turn, this.seats, { excused, clip }, performance.now());
  }

  /** Pictures are asked for only when they are wanted and the connection carries them. */
  #allow() {
    if (this.#room)
      this.#subscriptions.update(this.#room, this.publisher.wanted, this.store.state.weak);
  }

  #resetQuality() {
    if (this.quality === 'none') this.quality = 'good'; // until it is measured
  }

  async #measure() {
    this.#checkSilence();
    if (this.state === 'joining' || this.state === 'lost') this.connection.diagnose();
    const room = this.#room;
    if (!room || this.state === 'joining') return;
    void this.connection.leaveSilentNode();
    if (this.state === 'lost') {
      this.quality = 'none';
      // The engine can no longer say that somebody has stopped.
      this.seats = this.seats.map((seat) => (seat.speaking ? { ...seat, speaking: false } : seat));
      return;
    }
    this.publisher.refresh();
    this.#checkPlayback();
    // No event tells of the end of a call that left the page in front.
    if (this.store.state.silent && !document.hidden) void this.#play();
    this.#subscriptions.noteSpeaker(room);
    this.#allow();
    const reports = await statisticsOf(room);
    if (this.#room !== room) return;
    const sample = this.#meter.sample(reports);
    this.quality =
      sample.loss === null && sample.rtt === null ? this.quality : rateConnection(sample);
    this.#line.follow(sample, this.quality, this.#use);
    this.#applyLinePolicy();
  }

  async #judgeNewLine() {
    const statistics = this.#room?.engine.pcManager?.publisher.getStats();
    const report = await statistics?.catch(() => undefined);
    this.#line.begin(new StatsMeter().sample(report ? [report] : []), this.#use);
    this.#applyLinePolicy();
  }

  get #use(): Use {
    const ownPerson = personOf(this.#room?.localParticipant.identity ?? '');
    const hasFloor = this.#subscriptions.turn.floor?.person === ownPerson;
    return { sendsCamera: this.publisher.camera, hasFloor };
  }

  #applyLinePolicy() {
    const { microphoneStep, pausesPictures } = this.#line;
    void this.#encoder?.use(microphoneStep);
    if (pausesPictures === this.store.state.weak) return;
    this.store.set('weak', pausesPictures);
    this.#allow();
    this.#draw();
  }
}

/** Each track's statistics. Without a track, the connection's own still show the round trip. */
async function statisticsOf(room: Room): Promise<RTCStatsReport[]> {
  const tracks = [...room.remoteParticipants.values(), room.localParticipant].flatMap((one) =>
    [...one.trackPublications.values()].flatMap((publication) => publication.track ?? []),
  );
  const requests = tracks.length
    ? tracks.map((track) => track.getRTCStatsReport())
    : [room.engine.pcManager?.publisher.getStats()];
  const reports = await Promise.all(requests.map((request) => request?.catch(() => undefined)));
  return reports.filter((report) => report !== undefined);
}
