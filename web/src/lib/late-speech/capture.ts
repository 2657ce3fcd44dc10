/** Reads the microphone's samples, also while there is no media room. */
import worklet from './capture.worklet.js?url';
import { PER_MS, RATE, resample, type Samples } from './pcm';

const BLOCK_MS = 200;

/** One for the page, so that a microphone switched on while offline needs no download. */
let shared: AudioContext | undefined;
let loaded: Promise<boolean> | undefined;

export class Capture {
  // At its own rate: Firefox connects a microphone to no other.
  #context = (shared ??= new AudioContext({ latencyHint: 'playback' }));
  #loaded = (loaded ??= this.#context.audioWorklet.addModule(worklet).then(
    () => true,
    () => {
      shared = loaded = undefined;
      return false;
    },
  ));
  #closed = false;
  #stop = () => {};

  /** `at` is this device's time of the last sample. */
  constructor(readonly take: (samples: Samples, at: number) => void) {}

  /** Changes to that track, and ends the one before. */
  async read(track: MediaStreamTrack) {
    this.#stop();
    this.#stop = () => track.stop();
    if (this.#closed || !(await this.#loaded)) track.stop();
    else if (track.readyState === 'live') this.#connect(track);
  }

  /** At once: a block that is under way is dropped. */
  close() {
    this.#closed = true;
    this.#stop();
    void this.#context.suspend();
  }

  /** Browsers suspend a context before the first press and during a telephone call. */
  resume() {
    if (this.#context.state !== 'running') this.#context.resume().catch(() => {});
  }

  #connect(track: MediaStreamTrack) {
    const context = this.#context;
    const source = context.createMediaStreamSource(new MediaStream([track]));
    const lowPass = new BiquadFilterNode(context, { frequency: 0.4 * RATE });
    const node = new AudioWorkletNode(context, 'capture', {
      channelCount: 1,
      channelCountMode: 'explicit',
      processorOptions: { length: (context.sampleRate * BLOCK_MS) / 1000 },
    });
    node.port.onmessage = ({ data }: MessageEvent<{ block: Float32Array; at: number }>) => {
      if (track.muted || track.readyState === 'ended') return;
      this.take(resample(data.block, BLOCK_MS * PER_MS, 32767), data.at);
    };
    // The node's output is silence, but Safari runs only what leads to the destination.
    source.connect(lowPass).connect(node).connect(context.destination);
    this.#stop = () => {
      node.port.onmessage = null;
      node.port.postMessage('stop');
      source.disconnect();
      node.disconnect();
      track.stop();
    };
    this.resume();
  }
}
