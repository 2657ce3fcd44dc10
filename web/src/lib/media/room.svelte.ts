/** The media room: connects, publishes, subscribes, and gives audio priority over video. */
import {
  ConnectionState,
  DisconnectReason,
  isBrowserSupported,
  Room,
  RoomEvent,
  Track,
  type LocalTrack,
  type Participant,
  type RemoteTrack,
} from 'livekit-client';
import { ApiError, errorMessage } from '$lib/api/client';
import type { MediaToken } from '$lib/api/types';
import { Backoff } from '$lib/api/backoff';
import type { Quality } from '$lib/ui/ConnectionBars.svelte';
import { blur, BlurFailed } from './blur/choice.svelte';
import { Camera } from './camera';
import { roomOptions, smallCapture } from './capture';
import { personOf } from './identity';
import { devices, KINDS, type Kind } from './devices.svelte';
import {
  rateConnection,
  initialVideoPause,
  nextVideoPause,
  type VideoPause,
} from './connection-quality';
import { connect, failureOf, type Disconnection } from './connect';
import { diagnoseOutage, type Failure, type OutageCause } from './outage';
import { LocalTracks } from './local-tracks';
import { modeOf, optionsOf, type DataMode } from './data-mode';
import { MuteOrders, type Orders } from './mute-orders';
import { receivedCount, StatsMeter } from './stats';
import { shareScreen } from './screen-share';
import { toMediaParticipant, type MediaParticipant } from './participant';
import { RemoteAudio } from './remote-audio';
import type { JoinOptions } from './join-options';
import { Subscriptions, type Turn } from './subscriptions';
import { TabLock } from './tab-lock';
import { screenCaptureErrorOf, captureErrorOf, type CaptureError } from './capture-errors';

export type { MediaParticipant } from './participant';

export type MediaState =
  | 'off'
  | 'joining'
  | 'on'
  | 'lost'
  | 'removed'
  | 'elsewhere'
  /** This browser knows no such connections. */
  | 'unable';

const MEASURE_MS = 2000;
const SILENCED_MS = 20_000;
const SCREEN = [Track.Source.ScreenShare, Track.Source.ScreenShareAudio];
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
  state = $state<MediaState>('off');
  seats = $state.raw<MediaParticipant[]>([]);
  microphone = $state(false);
  camera = $state(false);
  sharing = $state(false);
  quality = $state<Quality>('good');
  /** Why there is no sound and picture, while there should be. */
  missing = $state<OutageCause | null>(null);
  /** Pictures have given way to sound, because the connection is weak. */
  paused = $state(false);
  /** Camera, microphone and shared screen send nothing, because a secret slip is open. */
  held = $state(false);
  /** The browser wants a press before it plays sound. */
  silent = $state(false);
  /** The camera is on, and the system gives it no picture: covered, or another program has it. */
  covered = $state(false);
  /** The microphone is on, and nobody hears: a telephone call has it, or it was unplugged. */
  unheard = $state(false);
  /** The member has the floor, and their sound does not arrive. Set by `watchSpeaking`. */
  cutOff = $state(false);
  /** The chair has just switched the microphone off. */
  silenced = $state(false);
  /** Another device of the same person is here, and a microphone is open: it will echo. */
  doubled = $state(false);
  /** Why the own camera, microphone or screen cannot be had. */
  refusedDevice = $state<CaptureError>('');
  trouble = $state('');

  #room: Room | null = null;
  #camera: Camera | null = null;
  #unwatch = () => {};
  #wanted = $state<JoinOptions>({ camera: false, microphone: false, pictures: true });
  #subscriptions = new Subscriptions();
  #meter = new StatsMeter();
  #pictures: VideoPause = initialVideoPause;
  #timer = 0;
  #retry = 0;
  #told = 0;
  #orders = new MuteOrders();
  readonly #backoff = new Backoff();
  #failure: Failure = null;
  /** When sound and picture were last there, or first wanted. */
  #since = 0;
  #left = false;
  #signalled = true;
  /** Own camera and microphone on their way from a lost room to the next. */
  #kept: LocalTrack[] = [];
  /** Calls of `hold` under way. */
  #holds = 0;
  #sounds = new RemoteAudio();
  #own = new LocalTracks(
    () => this.#draw(),
    (source) => {
      if (this.held || this.#holds) return;
      // Switched off by the chair: it stays off when the connection comes back.
      if (source === Track.Source.Microphone) {
        if (this.#wanted.microphone) this.#tellSilenced();
        this.#wanted.microphone = false;
      } else if (!this.paused) this.#wanted.camera = false;
    },
  );

  readonly #turn: TabLock;

  /** `token` gives a fresh one, for joining and for coming back. */
  constructor(
    readonly token: () => Promise<MediaToken>,
    session = '',
  ) {
    this.#turn = new TabLock(session, () => void this.here());
  }

  async join(wanted: JoinOptions) {
    this.#wanted = { ...wanted };
    this.#left = false;
    this.#since = Date.now();
    this.#unwatch = blur.watch(this.#blurChanged);
    addEventListener('pageshow', this.#again);
    addEventListener('online', this.#again);
    document.addEventListener('visibilitychange', this.#again);
    this.#timer = window.setInterval(() => void this.#measure(), MEASURE_MS);
    await this.#connect();
  }

  async leave() {
    this.#left = true;
    this.#unwatch();
    removeEventListener('pageshow', this.#again);
    removeEventListener('online', this.#again);
    document.removeEventListener('visibilitychange', this.#again);
    clearInterval(this.#timer);
    clearTimeout(this.#retry);
    this.#turn.leave();
    await this.#drop();
    for (const track of this.#kept.splice(0)) track.stop();
    this.state = 'off';
    this.missing = null;
  }

  /** The others are heard. */
  get hears(): boolean {
    return this.state === 'on' && !this.silent && !this.cutOff;
  }

  /** What the others get, whatever the own switches say. */
  get sent(): { microphone: boolean; camera: boolean } {
    return {
      microphone: this.microphone && !this.unheard,
      camera: this.camera && !this.covered,
    };
  }

  async setMicrophone(on: boolean) {
    this.#wanted.microphone = on;
    this.silenced = false;
    await this.#device(() => this.#switchMicrophone());
  }

  /** Obeys the orders to mute that are new since the last call. */
  obey(view: Orders) {
    const due = this.#orders.take(view);
    if (due.has('camera')) void this.setCamera(false);
    if (due.has('screen')) void this.share(false);
    if (due.has('microphone') && this.#wanted.microphone) {
      void this.setMicrophone(false);
      this.#tellSilenced();
    }
  }

  async #switchMicrophone() {
    const [me, on] = [this.#room?.localParticipant, this.#speaks];
    await me?.setMicrophoneEnabled(on);
    if (on && !this.#speaks) await me?.setMicrophoneEnabled(false);
  }

  get #speaks() {
    return this.#wanted.microphone && !this.held;
  }

  /**
   * Pauses all that this device sends, or brings back what its owner had switched on. A shared
   * screen is muted and not ended, since only a press could start it again. Resolves once
   * the screen is no longer sent.
   */
  async hold(held: boolean) {
    if (held === this.held) return;
    this.held = held;
    this.#holds += 1;
    const screen = Promise.all(this.#screen().map((one) => (held ? one.mute() : one.unmute())));
    const camera = this.#wanted.camera && !this.paused && !held;
    void this.#device(() =>
      Promise.all([screen, this.#switchMicrophone(), this.#camera?.set(camera)]),
    ).then(() => (this.#holds -= 1));
    // A browser that is still asking for a camera or microphone must not keep the slip shut.
    await screen;
  }

  #screen(): LocalTrack[] {
    return SCREEN.flatMap((source) => this.#sent(source) ?? []);
  }

  async setCamera(on: boolean) {
    this.#wanted.camera = on;
    if (!on) this.#stopKept(Track.Source.Camera);
    if (on && (this.paused || this.held)) return;
    await this.#device(() => this.#camera?.set(on));
  }

  async share(on: boolean) {
    if (on && this.held) return;
    if (!on) this.#stopKept(...SCREEN);
    const me = this.#room?.localParticipant;
    await this.#device(
      () => (on ? me && shareScreen(me) : me?.setScreenShareEnabled(false)),
      screenCaptureErrorOf,
    );
    // The window may have been chosen after the slip opened.
    if (this.held) await Promise.all(this.#screen().map((track) => track.mute()));
  }

  /** Another camera, microphone or loudspeaker, from now on; '' for whatever the system takes. */
  async use(kind: Kind, id: string) {
    devices.choose(kind, id);
    await this.#device(() => this.#room?.switchActiveDevice(kind, id || 'default', id !== ''));
  }

  get mode(): DataMode {
    return modeOf(this.#wanted);
  }

  /** The own camera costs more than all else, so it goes off when saving begins. */
  async setMode(mode: DataMode) {
    const beginsSaving = this.mode === 'full' && mode !== 'full';
    Object.assign(this.#wanted, optionsOf(mode));
    this.#allow();
    if (beginsSaving) await this.setCamera(false);
  }

  /** What the member has chosen by now. */
  get wanted(): Readonly<JoinOptions> {
    return this.#wanted;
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

  /** Sound and picture come back to this window, from the one that took them. */
  async here() {
    if (this.state !== 'elsewhere') return;
    this.#since = Date.now();
    await this.#connect();
  }

  /**
   * Whether the application is heard. Without it the whole connection is gone; once it is back, only what
   * fails from then on says anything about this network.
   */
  signalled(open: boolean) {
    const back = open && !this.#signalled;
    this.#signalled = open;
    if (!back || this.state !== 'lost') return;
    this.#since = Date.now();
    this.#failure = null;
    this.#backoff.failures = 0;
    this.#explain();
    // An attempt begun on the dead connection would wait for answers that cannot come.
    void this.#drop().then(() => this.#connect());
  }

  /** Switched on, even if the connection is lost and nobody hears it. */
  get microphoneOpen(): boolean {
    return this.#speaks && (this.state === 'on' || this.state === 'lost');
  }

  /** What is published now, if it gives sound. */
  get microphoneTrack(): MediaStreamTrack | null {
    const track = this.#sent(Track.Source.Microphone)?.mediaStreamTrack;
    return track?.enabled && track.readyState === 'live' ? track : null;
  }

  /** The same microphone while there is no room. The caller ends its track. */
  openMicrophone(): Promise<MediaStream> {
    return navigator.mediaDevices.getUserMedia({ audio: roomOptions(false).audioCaptureDefaults });
  }

  /** A count that rises while the engine answers the microphone's connection; 0 if unknown. */
  async receivedBySender(): Promise<number> {
    const report = this.#sent(Track.Source.Microphone)?.getRTCStatsReport();
    return receivedCount(await report?.catch(() => undefined));
  }

  async #connect() {
    clearTimeout(this.#retry);
    if (this.#left || this.#room) return;
    if (!isBrowserSupported()) {
      this.state = 'unable';
      return;
    }
    this.state = this.state === 'on' || this.state === 'lost' ? 'lost' : 'joining';
    this.#turn.take();
    const room = new Room(roomOptions(smallCapture()));
    this.#room = room;
    this.#camera = new Camera(room.localParticipant);
    this.#listen(room);
    const wanted = () => this.#room === room;
    const over = (ending: Disconnection) => void this.#over(room, ending);
    if (!(await connect(room, this.token, this.#backoff.failures, wanted, over))) return;
    this.#backoff.connected();
    this.#failure = null;
    this.trouble = '';
    this.#back();
    this.silent = !room.canPlaybackAudio;
    this.#allow();
    await this.#publish(room);
    this.#draw();
  }

  async #publish(room: Room) {
    const [me, camera] = [room.localParticipant, this.#camera];
    // Taken one by one: a change of blur meanwhile stops a camera that still waits here.
    for (let track; (track = this.#kept.shift());) {
      const own = track.source === Track.Source.Camera;
      // Switched off while there was no room to tell.
      const off = track.source === Track.Source.Microphone && !this.#wanted.microphone;
      if (off || this.held) track.stop();
      else await this.#device(() => (own ? camera?.adopt(track) : me.publishTrack(track)));
    }
    if (this.#room === room && (this.#wanted.microphone || me.isMicrophoneEnabled)) {
      await this.#device(() => this.#switchMicrophone());
    }
    if (this.#wanted.camera && !this.paused && this.#room === room) await this.setCamera(true);
  }

  #stopKept(...sources: Track.Source[]) {
    for (const track of this.#kept) if (sources.includes(track.source)) track.stop();
    this.#kept = this.#kept.filter((track) => !sources.includes(track.source));
  }

  /** The picture stops at once. It comes back as chosen, but not after a failure. */
  #blurChanged = () => {
    this.#camera?.discard();
    this.#stopKept(Track.Source.Camera);
    if (blur.state === 'failed') this.#wanted.camera = false;
    void this.setCamera(this.#wanted.camera);
  };

  #tellSilenced() {
    this.silenced = true;
    clearTimeout(this.#told);
    // Nobody watches the meeting room's screen, and all who sit there are now unheard.
    if (this.seats.some((seat) => seat.own && seat.room)) return;
    this.#told = window.setTimeout(() => (this.silenced = false), SILENCED_MS);
  }

  async #device(
    act: () => Promise<unknown> | undefined,
    why: (error: unknown) => CaptureError = captureErrorOf,
  ) {
    const room = this.#room;
    this.refusedDevice = '';
    try {
      await act();
    } catch (error) {
      // A connection that broke meanwhile says nothing about the device, and it is tried again.
      // A failure of blur has its own notice.
      if (this.#room === room && !(error instanceof BlurFailed)) this.refusedDevice = why(error);
    }
    this.#draw();
  }

  /**
   * The one place where it is decided what follows when a room has ended, or was never entered:
   * whoever comes here second finds another room, or none.
   */
  async #over(room: Room, ending: Disconnection) {
    const { reason, error } = ending;
    if (this.#room !== room) return;
    await this.#drop();
    if (this.#left) return;
    if (error instanceof ApiError && !error.retryable && error.status !== 429) {
      this.trouble = errorMessage(error);
      this.state = 'removed';
    } else if (reason === DisconnectReason.PARTICIPANT_REMOVED) this.state = 'removed';
    else if (reason === DisconnectReason.DUPLICATE_IDENTITY) {
      this.state = 'elsewhere';
      this.#turn.leave(); // to the newer window, and back when that one closes
      this.#turn.take();
    } else {
      this.#failure = failureOf(ending);
      this.#gone();
      this.#connectLater();
      return;
    }
    this.missing = null;
  }

  #connectLater() {
    this.#retry = window.setTimeout(() => void this.#connect(), this.#backoff.nextWait());
  }

  /** Sound and picture are away, and will be back. */
  #gone() {
    if (this.state === 'on') this.#since = Date.now();
    this.state = 'lost';
    this.#explain();
  }

  #back() {
    this.state = 'on';
    if (this.quality === 'none') this.quality = 'good'; // until it is measured
    this.missing = null;
  }

  #explain() {
    const waited = this.#signalled ? Date.now() - this.#since : 0;
    this.missing = diagnoseOutage(waited, navigator.onLine, this.#failure);
  }

  /** Back from a phone call, another page, or a dead connection. */
  #again = (event: Event) => {
    if (this.#left || document.visibilityState !== 'visible') return;
    // An attempt begun on another network would wait for answers that cannot come.
    const stale = event.type === 'online' && this.#room?.state === ConnectionState.Connecting;
    if (stale) void this.#drop().then(() => this.#connect());
    else if (this.state === 'lost') void this.#connect();
  };

  /**
   * The server no longer knows us. The library would join again and then wait two seconds before it
   * lets anything be seen; a room of its own is there in a fraction of that.
   */
  async #renew(room: Room) {
    if (this.#room !== room) return;
    const kept = [...room.localParticipant.trackPublications.values()].flatMap((publication) =>
      publication.track ? [publication.track as LocalTrack] : [],
    );
    this.#kept.push(...kept);
    await this.#drop(false);
    if (this.#left) return;
    this.#gone();
    if (this.#backoff.ended()) await this.#connect();
    else this.#connectLater();
  }

  async #drop(stop = true) {
    const room = this.#room;
    this.#camera?.close();
    this.#room = this.#camera = null;
    this.#sounds.clear();
    this.seats = [];
    this.microphone = this.camera = this.sharing = false;
    this.covered = this.unheard = this.doubled = false;
    room?.removeAllListeners();
    await room?.disconnect(stop);
  }

  #listen(room: Room) {
    for (const event of CHANGES) room.on(event, this.#draw);
    // Before media flows: a second of unwanted pictures would block a thin line for much longer.
    room.on(RoomEvent.SignalConnected, () => this.#allow());
    room.on(RoomEvent.TrackSubscribed, (_, one) => this.#subscriptions.subscribed(one));
    room.on(RoomEvent.TrackPublished, () => this.#allow());
    room.on(RoomEvent.TrackSubscribed, (track, _, from) => this.#hear(track, from));
    room.on(RoomEvent.TrackUnsubscribed, (track) => this.#unhear(track));
    room.on(RoomEvent.LocalTrackPublished, ({ track }) => track && this.#own.watch(track));
    room.on(RoomEvent.MediaDevicesChanged, () => void this.#settle(room));
    room.on(RoomEvent.Reconnecting, () => void this.#renew(room));
    room.on(RoomEvent.SignalReconnecting, () => this.#gone());
    room.on(RoomEvent.Reconnected, () => {
      this.#back();
      this.#draw();
    });
    room.on(RoomEvent.AudioPlaybackStatusChanged, () => (this.silent = !room.canPlaybackAudio));
  }

  /** Something was plugged in or taken away: the chosen one is used, and whoever spoke speaks on. */
  async #settle(room: Room) {
    await devices.refresh();
    const use = (kind: Kind, id: string) =>
      room.switchActiveDevice(kind, id, false).catch(() => false);
    for (const kind of KINDS) {
      const id = devices.chosen(kind);
      if (id && id !== room.getActiveDevice(kind)) await use(kind, id);
    }
    if (this.#wanted.microphone && this.#own.taken(this.#sent(Track.Source.Microphone))) {
      await this.setMicrophone(true);
    }
    if (this.#wanted.camera && this.#own.taken(this.#sent(Track.Source.Camera))) {
      // The one taken away had been asked for, and no other.
      if (!devices.chosen('videoinput')) await use('videoinput', 'default');
      await this.setCamera(true);
    }
  }

  #sent(source: Track.Source): LocalTrack | undefined {
    return this.#room?.localParticipant.getTrackPublication(source)?.track;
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
    this.microphone = me.isMicrophoneEnabled;
    this.camera = me.isCameraEnabled;
    this.sharing = me.isScreenShareEnabled;
    this.unheard =
      this.#wanted.microphone && this.#own.withheld(this.#sent(Track.Source.Microphone));
    this.covered = this.#wanted.camera && this.#own.withheld(this.#sent(Track.Source.Camera));
    this.seats = [me, ...room.remoteParticipants.values()].map((one) =>
      toMediaParticipant(one, one === me),
    );
    const others = this.seats.filter((seat) => !seat.own && this.#mine(seat.identity));
    this.doubled = others.some((seat) => seat.microphone || this.microphone);
  };

  /** Pictures are asked for only when they are wanted and the connection carries them. */
  #allow() {
    if (this.#room) this.#subscriptions.update(this.#room, this.#wanted, this.paused);
  }

  async #measure() {
    if (this.state === 'joining' || this.state === 'lost') this.#explain();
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
    if (this.#pictures.paused !== this.paused) await this.#pause(this.#pictures.paused);
  }

  async #pause(paused: boolean) {
    this.paused = paused;
    this.#allow();
    if (this.#wanted.camera) {
      // Muted, not merely stopped: a camera that is "on" must deliver, or no vote can open.
      await this.#device(() => this.#camera?.set(!paused && !this.held));
    }
    this.#draw();
  }
}
