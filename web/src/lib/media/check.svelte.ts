/** The device test before joining: opens camera and microphone for a preview. */
import type { Picture } from '$lib/ui/Tile.svelte';
import type { Blurrer } from './blur/blurrer';
import { blur } from './blur/choice.svelte';
import { devices, type Kind } from './devices.svelte';
import { captureErrorOf, type CaptureError } from './capture-errors';

/** Whoever has allowed it before is not asked, and sees themselves sooner than this. */
const ASKED_MS = 1500;

export class DeviceCheck {
  picture = $state.raw<Picture | null>(null);
  /** What the others would get. Null while the devices are opening, and empty if none opened. */
  outgoing = $state.raw<MediaStreamTrack[] | null>(null);
  /** Whether the camera can be shown: yes until it is known not to be. */
  camera = $state(true);
  microphone = $state.raw<MediaStreamTrack | null>(null);
  /** The browser has asked, and nobody has answered yet. */
  asking = $state(false);
  trouble = $state<Exclude<CaptureError, 'screen'>>('');

  #stream: MediaStream | null = null;
  #blurrer: Blurrer | null = null;
  #previews = 0;
  #turn = 0;

  async start() {
    this.stop();
    this.trouble = '';
    if (!navigator.mediaDevices) {
      this.camera = false;
      this.trouble = 'insecure';
      this.outgoing = [];
      return;
    }
    const audio = devices.constraint('audioinput');
    try {
      await this.#open({ audio, video: { width: 640, height: 360, ...devices.camera() } });
    } catch (error) {
      this.camera = false;
      this.trouble = captureErrorOf(error);
      this.outgoing = [];
      if (this.trouble !== 'missing') return;
      // No camera: sound alone will do.
      await this.#open({ audio }).then(
        () => (this.trouble = ''),
        () => {},
      );
    }
  }

  async #open(wanted: MediaStreamConstraints) {
    const turn = this.#turn;
    const slow = setTimeout(() => (this.asking = true), ASKED_MS);
    const stream = await navigator.mediaDevices.getUserMedia(wanted).finally(() => {
      clearTimeout(slow);
      this.asking = false;
    });
    if (turn !== this.#turn) {
      // Left, or begun anew, while the browser was asking.
      for (const track of stream.getTracks()) track.stop();
      return;
    }
    this.#stream = stream;
    void devices.refresh(); // now they have names
    this.camera = stream.getVideoTracks().length > 0;
    this.microphone = stream.getAudioTracks()[0] ?? null;
    await this.preview();
  }

  /** Shows the picture as the others will get it: none while blur is chosen and not at work. */
  preview = async () => {
    this.#endPreview();
    const turn = this.#previews;
    const [track] = this.#stream?.getVideoTracks() ?? [];
    const audio = this.#stream?.getAudioTracks() ?? [];
    if (!track || blur.state === 'failed') {
      if (this.#stream) this.outgoing = audio;
      return;
    }
    const blurrer = await blur.blurrer().catch(() => null); // `blur.state` tells of a failure
    if (turn !== this.#previews) return blurrer?.destroy();
    this.#blurrer = blurrer;
    await blurrer?.init({ track });
    const stream = new MediaStream([blurrer?.processedTrack ?? track]);
    if (turn !== this.#previews) return;
    this.outgoing = [...audio, ...stream.getTracks()];
    this.picture = {
      attach: (element) => (element.srcObject = stream),
      detach: (element) => (element.srcObject = null),
    };
  };

  #endPreview() {
    this.#previews += 1;
    void this.#blurrer?.destroy();
    this.#blurrer = this.picture = this.outgoing = null;
  }

  choose = (kind: Kind, id: string) => {
    devices.choose(kind, id);
    if (kind !== 'audiooutput') void this.start();
  };

  stop() {
    this.#turn += 1;
    for (const track of this.#stream?.getTracks() ?? []) track.stop();
    this.#endPreview();
    this.#stream = this.microphone = null;
  }
}
