/**
 * Opens, publishes and closes the microphone or the camera, and reports what it really does.
 * A camera is published only with the blur that is chosen.
 */
import { Track, TrackEvent, type LocalParticipant, type LocalTrack } from 'livekit-client';
import { blur, BlurFailed } from './blur/choice.svelte';
import { limitCameraLayers, roomOptions, smallCapture } from './capture';
import { captureErrorOf } from './capture-errors';
import { devices } from './devices.svelte';
import type { Device, MediaEvent, Source } from './machine';

export class LocalDevice {
  /** It may outlive a lost room, to be published in the next. */
  track: LocalTrack | undefined;
  /** Resolves when all that was asked for so far is done. */
  settled: Promise<unknown> = Promise.resolve();

  #participant: LocalParticipant | undefined;
  /** The participant that was given the track to publish. */
  #owner: LocalParticipant | undefined;
  #open = false;
  #opening = false;
  /** The device went away or could not be opened. */
  #failed = false;
  /** Counts our own calls of `mute` under way, to tell them from the chair's. */
  #muting = 0;
  /** Rises when work under way becomes outdated. */
  #generation = 0;

  constructor(
    private readonly source: Source,
    private readonly dispatch: (event: MediaEvent) => void,
  ) {}

  attach(participant: LocalParticipant) {
    this.#participant = participant;
  }

  detach(keepTrack: boolean) {
    const usable = keepTrack && this.#published && !this.track?.isMuted;
    const stops = this.#owner && !usable;
    this.#participant = this.#owner = undefined;
    if (stops) void this.#release();
    // A request to the lost room may never be answered.
    this.settled = Promise.resolve();
    this.#cancel();
  }

  open() {
    this.#open = true;
    const generation = this.#generation;
    const current = () => generation === this.#generation && this.#open;
    this.settled = this.settled.then(async () => {
      if (!current() || !this.#participant) return;
      this.#opening = true;
      this.report();
      try {
        await this.#start(this.#participant, current);
      } catch (error) {
        // A failure of blur has its own notice.
        if (current() && !(error instanceof BlurFailed)) {
          this.#failed = true;
          this.dispatch({ type: 'failed', source: this.source, error: captureErrorOf(error) });
        }
      }
      if (generation === this.#generation) this.#opening = false;
      this.report();
    });
  }

  /** Waits for nothing, not even for a device that is still opening. */
  close() {
    this.#open = false;
    if (!this.track || !this.#published || this.#opening) return this.discard();
    this.#muting += 1;
    const muted = this.track.mute().finally(() => (this.#muting -= 1));
    this.settled = Promise.all([this.settled, muted]);
  }

  /** Ends the track: nothing is sent from the moment of the call. */
  discard() {
    this.settled = Promise.all([this.settled, this.#release()]);
    this.#cancel();
  }

  report = () => this.dispatch({ type: 'device', source: this.source, device: this.#device });

  get #device(): Device {
    if (this.#interrupted) return this.#opening ? 'closed' : 'interrupted';
    return this.#published && !this.track?.isMuted ? 'live' : 'closed';
  }

  get #published(): boolean {
    const { track } = this;
    return !!track && this.#participant?.getTrackPublication(track.source)?.track === track;
  }

  get #interrupted(): boolean {
    const { track } = this;
    if (this.#failed || !track) return this.#failed;
    const { muted, readyState } = track.mediaStreamTrack;
    // A camera counts as muted whenever frames are late. The library pauses it after five seconds.
    if (track.isUpstreamPaused || (muted && this.source === 'microphone')) return true;
    return readyState === 'ended' && !track.isMuted;
  }

  #cancel() {
    this.#generation += 1;
    this.#opening = this.#failed = false;
    this.report();
  }

  async #release() {
    const [track, owner] = [this.track, this.#owner];
    this.track = this.#owner = undefined;
    if (!track) return;
    track.stop();
    // The library reopens the device of a track that is not muted.
    void track.mute();
    await owner?.unpublishTrack(track).catch(() => {});
  }

  #hasChosenBlur(track: LocalTrack): boolean {
    return this.source === 'microphone' || blur.wanted === !!track.getProcessor();
  }

  async #start(participant: LocalParticipant, current: () => boolean) {
    const unusable = this.#interrupted && !this.#published;
    // The library drops the blur of a track that it has stopped.
    if (this.track && (unusable || !this.#hasChosenBlur(this.track))) await this.#release();
    if (this.track && this.#published) return this.#resume(this.track, current);
    const track = this.track ?? (await this.#create(participant, current));
    if (!track || !current() || !this.#hasChosenBlur(track)) return track?.stop();
    [this.track, this.#owner, this.#failed] = [track, participant, false];
    // Browsers keep sound and picture together only within one stream.
    await participant.publishTrack(track, { stream: 'camera' });
    limitLayers(track);
  }

  async #resume(track: LocalTrack, current: () => boolean) {
    // `unmute` alone does not reopen a device that the system has muted.
    if (this.#interrupted) {
      const { audioCaptureDefaults: audio, videoCaptureDefaults: video } =
        roomOptions(smallCapture());
      await track.restartTrack(this.source === 'camera' ? video : audio);
    }
    if (current()) await track.unmute();
  }

  async #create(participant: LocalParticipant, current: () => boolean) {
    const video = this.source === 'camera';
    const blurrer = video ? await blur.blurrer() : null;
    const kind = video ? 'videoinput' : 'audioinput';
    // The library insists on a device that was chosen in this room, even once it is unplugged.
    const options = devices.chosen(kind) ? true : devices.constraint(kind);
    const request = video ? { video: options } : { audio: options };
    let track: LocalTrack | undefined;
    try {
      if (current()) [track] = await participant.createTracks(request);
      if (track && blurrer) await track.setProcessor(blurrer);
    } catch (error) {
      track?.stop();
      void blurrer?.destroy();
      throw error;
    }
    if (track) this.#watch(track);
    else await blurrer?.destroy();
    return track;
  }

  #watch(track: LocalTrack) {
    const whileOwn = (handle: () => void) => () => {
      if (this.track !== track) return track.stop();
      handle();
      this.report();
    };
    const watchSystemMute = () => {
      track.mediaStreamTrack.addEventListener('mute', this.report);
      track.mediaStreamTrack.addEventListener('unmute', this.report);
    };
    const ended = () => (this.#failed = true);
    const muted = () => {
      // The library also mutes a track whose device it cannot replace.
      if (this.#muting || this.#failed) return;
      this.dispatch({ type: 'muted-by-chair', source: this.source });
    };
    // The library would let the engine switch a device on.
    const unmuted = () => this.#open || this.discard();
    const restarted = () => {
      this.#failed = false;
      watchSystemMute();
      limitLayers(track);
    };
    watchSystemMute();
    track.on(TrackEvent.UpstreamPaused, this.report);
    track.on(TrackEvent.UpstreamResumed, this.report);
    track.on(TrackEvent.Ended, whileOwn(ended));
    track.on(TrackEvent.Muted, whileOwn(muted));
    track.on(TrackEvent.Unmuted, whileOwn(unmuted));
    track.on(TrackEvent.Restarted, whileOwn(restarted));
  }
}

function limitLayers(track: LocalTrack) {
  if (track.source === Track.Source.Camera) limitCameraLayers(track).catch(() => {});
}
