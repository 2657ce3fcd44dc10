/** What this device sends to the media room: microphone, camera and shared screen. */
import { RoomEvent, type Room } from 'livekit-client';
import { blur } from './blur/choice.svelte';
import { roomOptions } from './capture';
import { screenCaptureErrorOf, captureErrorOf, type CaptureError } from './capture-errors';
import { devices, KINDS, type Kind } from './devices.svelte';
import type { JoinOptions } from './join-options';
import { LocalDevice } from './local-device';
import {
  isSending,
  mayKeepSpeech,
  SOURCES,
  statusOf,
  type MediaEvent,
  type Source,
  type Status,
} from './machine';
import { MuteOrders, type Orders } from './mute-orders';
import { ScreenShare } from './screen-share';
import { MediaStore } from './store.svelte';

const SILENCED_MS = 20_000;

export class Publisher {
  readonly store: MediaStore = new MediaStore(({ source, open }) =>
    open ? this.#devices[source].open() : this.#devices[source].close(),
  );
  /** The member's choices other than microphone and camera. */
  options = $state<Omit<JoinOptions, Source>>({ pictures: true });
  /** Whether each is being sent. A control shows `status` instead. */
  readonly microphone = $derived(isSending(this.store.state, 'microphone'));
  readonly camera = $derived(isSending(this.store.state, 'camera'));
  readonly mayKeepSpeech = $derived(mayKeepSpeech(this.store.state));
  sharing = $state(false);
  /** The open microphone as of the last refresh, for a level meter. */
  metered = $state.raw<MediaStreamTrack | null>(null);
  /** Why the screen could not be shared, or another device could not be chosen. */
  error = $state<CaptureError>('');

  #room: Room | null = null;
  #devices = {
    microphone: new LocalDevice('microphone', (event) => this.#dispatch(event)),
    camera: new LocalDevice('camera', (event) => this.#dispatch(event)),
  };
  #unwatch = () => {};
  #silencedTimer = 0;
  #orders = new MuteOrders();
  #screen = new ScreenShare();

  constructor(
    private readonly changed: () => void,
    private readonly isHallDevice: () => boolean,
  ) {}

  start({ microphone, camera, ...options }: JoinOptions) {
    this.options = options;
    void this.setMicrophone(microphone);
    void this.setCamera(camera);
    this.#unwatch = blur.watch(this.#blurChanged);
  }

  stop() {
    this.#unwatch();
    void this.#screen.stop();
  }

  attach(room: Room) {
    this.#room = room;
    for (const source of SOURCES) this.#devices[source].attach(room.localParticipant);
    room.on(RoomEvent.MediaDevicesChanged, () => void this.#devicesChanged(room));
    const followPermission = () => {
      if (this.#room !== room) return;
      const barred = room.localParticipant.permissions?.canPublish === false;
      this.store.set('barred', barred);
      // The engine ends their tracks, so the next press must publish new ones.
      if (barred) for (const source of SOURCES) this.#devices[source].discard();
    };
    room.on(RoomEvent.SignalConnected, followPermission);
    room.on(RoomEvent.ParticipantPermissionsChanged, followPermission);
  }

  detach(keepTracks: boolean) {
    this.#screen.detach(keepTracks);
    this.#room = null;
    this.sharing = false;
    for (const source of SOURCES) this.#devices[source].detach(keepTracks);
  }

  /** Reads the local tracks again: a track can stop without an event. */
  refresh() {
    this.sharing = !!this.#room?.localParticipant.isScreenShareEnabled;
    this.metered = this.microphoneTrack;
    for (const source of SOURCES) this.#devices[source].report();
  }

  /** What the member has chosen by now. */
  get wanted(): JoinOptions {
    const { microphone, camera } = this.store.state;
    return { ...this.options, microphone: microphone.wanted, camera: camera.wanted };
  }

  /** What the others get, whatever the own switches say. */
  get sent(): Record<Source, boolean> {
    return { microphone: this.microphone, camera: this.camera };
  }

  status(source: Source): Status {
    return statusOf(this.store.state, source);
  }

  /** The member's choice. Switching on an interrupted device restarts it. */
  async press(source: Source, on: boolean) {
    this.error = '';
    this.#dispatch({ type: 'press', source, on });
    await this.#devices[source].settled;
  }

  setMicrophone(on: boolean) {
    return this.press('microphone', on);
  }

  setCamera(on: boolean) {
    return this.press('camera', on);
  }

  /** Obeys the orders to mute that are new since the last call. */
  obey(view: Orders) {
    if (this.#orders.recessBegan(view)) {
      void this.setMicrophone(false);
      void this.setCamera(false);
      void this.share(false);
    }
    for (const source of this.#orders.take(view)) {
      if (source === 'microphone') void this.#screen.stopSound();
      if (source === 'screen') void this.share(false);
      else this.#dispatch({ type: 'muted-by-chair', source });
    }
  }

  /**
   * Pauses all that this device sends, or brings back what its owner had switched on. A shared
   * screen is muted and not ended, since only a press could start it again. Resolves once
   * the screen is no longer sent.
   */
  async hold(held: boolean) {
    this.store.set('slip', held);
    await this.#screen.pause(held);
  }

  async share(on: boolean) {
    if (!on) return this.#screen.stop().then(this.changed);
    if (this.store.state.slip) return;
    await this.#attempt(async () => {
      await this.#screen.choose();
      await this.#publishScreen();
    }, screenCaptureErrorOf);
  }

  /** Another camera, microphone or loudspeaker, from now on; '' for whatever the system takes. */
  async use(kind: Kind, id: string) {
    devices.choose(kind, id);
    await this.#attempt(
      (room) => room.switchActiveDevice(kind, id || 'default', id !== ''),
      captureErrorOf,
    );
    this.recover();
  }

  /** Reopens the devices that are wanted and interrupted. */
  recover() {
    this.refresh();
    this.#dispatch({ type: 'recover' });
  }

  /** The open microphone, if it gives sound. */
  get microphoneTrack(): MediaStreamTrack | null {
    const track = this.#devices.microphone.track?.mediaStreamTrack;
    return track?.enabled && track.readyState === 'live' ? track : null;
  }

  /** The same microphone while there is no room. The caller ends its track. */
  openMicrophone(): Promise<MediaStream> {
    return navigator.mediaDevices.getUserMedia({ audio: roomOptions(false).audioCaptureDefaults });
  }

  async microphoneStatistics(): Promise<RTCStatsReport | undefined> {
    return this.#devices.microphone.track?.getRTCStatsReport().catch(() => undefined);
  }

  /** Publishes the last room's screen in a new one, and waits for microphone and camera. */
  async connected() {
    if (this.store.state.slip) void this.#screen.stop();
    await this.#attempt(() => this.#publishScreen(), screenCaptureErrorOf);
    await Promise.all(SOURCES.map((source) => this.#devices[source].settled));
  }

  async #publishScreen() {
    await this.#screen.pause(this.store.state.slip); // it may have opened during the choice
    if (this.#room) await this.#screen.publish(this.#room.localParticipant);
  }

  #dispatch(event: MediaEvent) {
    this.store.dispatch(event);
    if (event.type !== 'muted-by-chair') return;
    clearTimeout(this.#silencedTimer);
    this.#silencedTimer = window.setTimeout(() => {
      // The hall's notice stays: nobody watches its screen, and all who sit there are now unheard.
      if (!this.isHallDevice()) this.store.set('silenced', false);
    }, SILENCED_MS);
  }

  /** The picture stops at once. It comes back as chosen, but not after a failure. */
  #blurChanged = () => {
    this.#devices.camera.discard();
    void this.setCamera(this.wanted.camera && blur.state !== 'failed');
  };

  async #attempt(act: (room: Room) => Promise<unknown>, why: (error: unknown) => CaptureError) {
    const room = this.#room;
    this.error = '';
    try {
      if (room) await act(room);
    } catch (error) {
      // A connection that broke meanwhile says nothing about the device.
      if (this.#room === room) this.error = why(error);
    }
    // A slip may have opened while a screen was being chosen or published.
    if (this.store.state.slip) await this.#screen.pause(true);
    this.changed();
  }

  /** Something was plugged in or taken away: the chosen one is used, and whoever spoke speaks on. */
  async #devicesChanged(room: Room) {
    await devices.refresh();
    for (const kind of KINDS) {
      const id = devices.chosen(kind);
      if (id && id !== room.getActiveDevice(kind)) {
        await room.switchActiveDevice(kind, id, false).catch(() => {});
      }
    }
    this.recover();
  }
}
