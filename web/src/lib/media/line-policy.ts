/** Gives up pictures and then the microphone's bytes as a line narrows, and takes them back. */
import type { Quality } from '$lib/ui/ConnectionBars.svelte';
import {
  initialVideoPause,
  nextVideoPause,
  rateConnection,
  type Sample,
} from './connection-quality';
import { initialUplink, losesSpeech, nextUplink, stepOf } from './microphone-steps';

/** What this device is doing when a sample is taken. */
export interface Use {
  sendsCamera: boolean;
  hasFloor: boolean;
}

export class LinePolicy {
  #pictures = initialVideoPause;
  #uplink = initialUplink;

  get pausesPictures(): boolean {
    return this.#pictures.paused;
  }

  /** The index in `STEPS` that the microphone should use now. */
  get microphoneStep(): number {
    return stepOf(this.#uplink);
  }

  /** A camera begins at 300 kbit/s, which would block a thin line long after it was paused. */
  begin(sample: Sample, { sendsCamera }: Use) {
    this.#uplink = nextUplink(this.#uplink, sample, sendsCamera);
    if (rateConnection(sample) !== 'poor') return;
    this.#pictures = { ...this.#pictures, paused: true, run: 0 };
  }

  follow(sample: Sample, quality: Quality, use: Use) {
    this.#uplink = nextUplink(this.#uplink, sample, use.sendsCamera);
    const staysPaused = this.pausesPictures && this.#isBusyWithSpeech(sample, use);
    const hasNoRoom = staysPaused || losesSpeech(sample);
    this.#pictures = nextVideoPause(this.#pictures, hasNoRoom ? 'poor' : quality);
  }

  /** A trial of pictures would cost the speech that a narrow line is carrying. */
  #isBusyWithSpeech({ speaks }: Sample, { hasFloor }: Use): boolean {
    return (speaks && this.#uplink.forcedStep > 0) || (hasFloor && this.microphoneStep > 0);
  }
}
