/** What this device sends to the media room: microphone, camera and shared screen. */
import {
  RoomEvent,
  Track,
  type LocalParticipant,
  type LocalTrack,
  type Room,
} from 'livekit-client';
import { blur, BlurFailed } from './blur/choice.svelte';
import { Camera } from './camera';
import { roomOptions, SCREEN } from './capture';
import { screenCaptureErrorOf, captureErrorOf, type CaptureError } from './capture-errors';
import type { MediaConnection } from './connection.svelte';
import { devices, KINDS, type Kind } from './devices.svelte';
import type { JoinOptions } from './join-options';
import { LocalTracks } from './local-tracks';
import { MuteOrders, type Orders } from './mute-orders';
import { receivedCount } from './stats';

const SILENCED_MS = 20_000;
const SCREEN_SOURCES = [Track.Source.ScreenShare, Track.Source.ScreenShareAudio];

export class Publisher {
  /** What the member has chosen by now. */
  wanted = $state<JoinOptions>({ camera: false, microphone: false, pictures: true });
  microphone = $state(false);
  camera = $state(false);
  sharing = $state(false);
  /** Pictures have given way to sound, because the connection is weak. */
  paused = $state(false);
  /** Camera, microphone and shared screen send nothing, because a secret slip is open. */
  held = $state(false);
  /** The camera is on, and the system gives it no picture: covered, or another program has it. */
  covered = $state(false);
  /** The microphone is on, and nobody hears: a telephone call has it, or it was unplugged. */
  unheard = $state(false);
  /** The chair has just switched the microphone off. */
  silenced = $state(false);
  /** Why the own camera, microphone or screen cannot be had. */
  refusedDevice = $state<CaptureError>('');

  #camera: Camera | null = null;
  #unwatch = () => {};
  #silencedTimer = 0;
  #orders = new MuteOrders();
  /** Own camera and microphone on their way from a lost room to the next. */
  #kept: LocalTrack[] = [];
  /** Calls of `hold` under way. */
  #holds = 0;
  #own = new LocalTracks(
    () => this.changed(),
    (source) => {
      if (this.held || this.#holds) return;
      // Switched off by the chair: it stays off when the connection comes back.
      if (source === Track.Source.Microphone) {
        if (this.wanted.microphone) this.#tellSilenced();
        this.wanted.microphone = false;
      } else if (!this.paused) this.wanted.camera = false;
    },
  );

  constructor(
    private readonly connection: MediaConnection,
    private readonly changed: () => void,
    private readonly isHallDevice: () => boolean,
  ) {}

  start(wanted: JoinOptions) {
    this.wanted = { ...wanted };
    this.#unwatch = blur.watch(this.#blurChanged);
  }

  /** Stops the tracks that wait for a room, once `disconnect` has finished. */
  async stop(disconnect: () => Promise<void>) {
    this.#unwatch();
    await disconnect();
    for (const track of this.#kept.splice(0)) track.stop();
  }

  attach(room: Room) {
    this.#camera = new Camera(room.localParticipant);
    room.on(RoomEvent.LocalTrackPublished, ({ track }) => track && this.#own.watch(track));
    room.on(RoomEvent.MediaDevicesChanged, () => void this.#devicesChanged(room));
  }

  detach(room: Room | null, keepTracks: boolean) {
    for (const { track } of room?.localParticipant.trackPublications.values() ?? []) {
      if (track && keepTracks) this.#kept.push(track);
    }
    this.#camera?.close();
    this.#camera = null;
    this.microphone = this.camera = this.sharing = this.covered = this.unheard = false;
  }

  /** Copies the state of the local tracks into the reactive fields. */
  refresh(me: LocalParticipant) {
    this.microphone = me.isMicrophoneEnabled;
    this.camera = me.isCameraEnabled;
    this.sharing = me.isScreenShareEnabled;
    this.unheard =
      this.wanted.microphone && this.#own.withheld(this.#sent(Track.Source.Microphone));
    this.covered = this.wanted.camera && this.#own.withheld(this.#sent(Track.Source.Camera));
  }

  /** What the others get, whatever the own switches say. */
  get sent(): { microphone: boolean; camera: boolean } {
    return {
      microphone: this.microphone && !this.unheard,
      camera: this.camera && !this.covered,
    };
  }

  async setMicrophone(on: boolean) {
    this.wanted.microphone = on;
    this.silenced = false;
    await this.#device(() => this.#switchMicrophone());
  }

  /** Obeys the orders to mute that are new since the last call. */
  obey(view: Orders) {
    const due = this.#orders.take(view);
    if (due.has('camera')) void this.setCamera(false);
    if (due.has('screen')) void this.share(false);
    if (due.has('microphone') && this.wanted.microphone) {
      void this.setMicrophone(false);
      this.#tellSilenced();
    }
  }

  async #switchMicrophone() {
    const [me, on] = [this.connection.room?.localParticipant, this.#speaks];
    await me?.setMicrophoneEnabled(on);
    if (on && !this.#speaks) await me?.setMicrophoneEnabled(false);
  }

  get #speaks() {
    return this.wanted.microphone && !this.held;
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
    const screen = Promise.all(
      this.#screen().map((track) => (held ? track.mute() : track.unmute())),
    );
    const camera = this.wanted.camera && !this.paused && !held;
    void this.#device(() =>
      Promise.all([screen, this.#switchMicrophone(), this.#camera?.set(camera)]),
    ).then(() => (this.#holds -= 1));
    // A browser that is still asking for a camera or microphone must not keep the slip shut.
    await screen;
  }

  #screen(): LocalTrack[] {
    return SCREEN_SOURCES.flatMap((source) => this.#sent(source) ?? []);
  }

  async setCamera(on: boolean) {
    this.wanted.camera = on;
    if (!on) this.#stopKept(Track.Source.Camera);
    if (on && (this.paused || this.held)) return;
    await this.#device(() => this.#camera?.set(on));
  }

  async share(on: boolean) {
    if (on && this.held) return;
    if (!on) this.#stopKept(...SCREEN_SOURCES);
    const me = this.connection.room?.localParticipant;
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
    await this.#device(() =>
      this.connection.room?.switchActiveDevice(kind, id || 'default', id !== ''),
    );
  }

  /** Switches a wanted camera off or on after `paused` has changed. */
  async applyPause() {
    // Muted, not merely stopped: a camera that is "on" must deliver, or no vote can open.
    if (this.wanted.camera) await this.#device(() => this.#camera?.set(!this.paused && !this.held));
  }

  /** Switched on, even if the connection is lost and nobody hears it. */
  get microphoneOpen(): boolean {
    return this.#speaks && (this.connection.state === 'on' || this.connection.state === 'lost');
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

  async publish(room: Room) {
    const [me, camera] = [room.localParticipant, this.#camera];
    // Taken one by one: a change of blur meanwhile stops a camera that still waits here.
    for (let track; (track = this.#kept.shift());) {
      const own = track.source === Track.Source.Camera;
      // Switched off while there was no room to tell.
      const off = track.source === Track.Source.Microphone && !this.wanted.microphone;
      if (off || this.held) track.stop();
      else await this.#device(() => (own ? camera?.adopt(track) : me.publishTrack(track)));
    }
    if (this.connection.room === room && (this.wanted.microphone || me.isMicrophoneEnabled)) {
      await this.#device(() => this.#switchMicrophone());
    }
    if (this.wanted.camera && !this.paused && this.connection.room === room)
      await this.setCamera(true);
  }

  #stopKept(...sources: Track.Source[]) {
    for (const track of this.#kept) if (sources.includes(track.source)) track.stop();
    this.#kept = this.#kept.filter((track) => !sources.includes(track.source));
  }

  /** The picture stops at once. It comes back as chosen, but not after a failure. */
  #blurChanged = () => {
    this.#camera?.discard();
    this.#stopKept(Track.Source.Camera);
    if (blur.state === 'failed') this.wanted.camera = false;
    void this.setCamera(this.wanted.camera);
  };

  #tellSilenced() {
    this.silenced = true;
    clearTimeout(this.#silencedTimer);
    // Nobody watches the meeting room's screen, and all who sit there are now unheard.
    if (this.isHallDevice()) return;
    this.#silencedTimer = window.setTimeout(() => (this.silenced = false), SILENCED_MS);
  }

  async #device(
    act: () => Promise<unknown> | undefined,
    why: (error: unknown) => CaptureError = captureErrorOf,
  ) {
    const room = this.connection.room;
    this.refusedDevice = '';
    try {
      await act();
    } catch (error) {
      // A connection that broke meanwhile says nothing about the device, and it is tried again.
      // A failure of blur has its own notice.
      if (this.connection.room === room && !(error instanceof BlurFailed))
        this.refusedDevice = why(error);
    }
    this.changed();
  }

  /** Something was plugged in or taken away: the chosen one is used, and whoever spoke speaks on. */
  async #devicesChanged(room: Room) {
    await devices.refresh();
    const use = (kind: Kind, id: string) =>
      room.switchActiveDevice(kind, id, false).catch(() => false);
    for (const kind of KINDS) {
      const id = devices.chosen(kind);
      if (id && id !== room.getActiveDevice(kind)) await use(kind, id);
    }
    if (this.wanted.microphone && this.#own.taken(this.#sent(Track.Source.Microphone))) {
      await this.setMicrophone(true);
    }
    if (this.wanted.camera && this.#own.taken(this.#sent(Track.Source.Camera))) {
      // The one taken away had been asked for, and no other.
      if (!devices.chosen('videoinput')) await use('videoinput', 'default');
      await this.setCamera(true);
    }
  }

  #sent(source: Track.Source): LocalTrack | undefined {
    return this.connection.room?.localParticipant.getTrackPublication(source)?.track;
  }
}

/** Asks for a window or screen, as the browser lets one choose it, and publishes it. */
async function shareScreen(me: LocalParticipant) {
  const { width, height, frameRate } = SCREEN.resolution;
  const stream = await navigator.mediaDevices.getDisplayMedia({
    audio: false,
    video: { width: { max: width }, height: { max: height }, frameRate },
  });
  const [picture] = stream.getVideoTracks();
  if (!picture) return;
  // A page at which nothing moves gives no new pictures, and browsers call that muted. The library
  // would switch it off for the others; it must not hear of it, so this comes before its own.
  picture.addEventListener('mute', (event) => event.stopImmediatePropagation());
  await me.publishTrack(picture, { source: Track.Source.ScreenShare });
}
