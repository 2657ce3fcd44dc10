/** Reads the microphone's samples, also while there is no media room. */
import worklet from './capture.worklet.js?url';
import { PER_MS, RATE, resample, type Samples } from './pcm';

const BLOCK_MS = 200;

function openGraph() {
  // At its own rate: Firefox connects a microphone to no other.
  const context = new AudioContext({ latencyHint: 'playback' });
  const loaded = context.audioWorklet.addModule(worklet).then(
    () => true,
    () => false,
  );
  const opened = { context, loaded, loading: true };
  void loaded.then(() => (opened.loading = false));
  return opened;
}

/** One for the page, so that a microphone switched on while offline needs no download. */
let shared: ReturnType<typeof openGraph> | undefined;

export class Capture {
  #graph = (shared ??= openGraph());
  #track: MediaStreamTrack | undefined;
  #closed = false;
  #stop = () => {};

  /** `at` is this device's time of the last sample. */
  constructor(readonly take: (samples: Samples, at: number) => void) {}

  /** Its microphone is gone, like a headset that was unplugged. */
  get ended(): boolean {
    return this.#track?.readyState === 'ended';
  }

  /** Changes to that track, and ends the one before. */
  async read(track: MediaStreamTrack) {
    if (this.#closed) return track.stop();
    this.#stop();
    this.#track = track;
    this.#stop = () => track.stop();
    if ((await this.#graph.loaded) && track.readyState === 'live') this.#connect(track);
  }

  /** At once: a block that is under way is dropped. */
  close() {
    this.#closed = true;
    this.#stop();
    this.#graph.context.suspend().catch(() => {});
  }

  /** Not while a telephone call has interrupted the context: an iPhone would freeze it. */
  resume() {
    const { context } = this.#graph;
    if (context.state === 'suspended') context.resume().catch(() => {});
  }

  /** Replaces a context that gives no samples although its track has some. */
  renew() {
    const track = this.#track;
    if (this.#graph.loading || track?.readyState !== 'live' || track.muted) return;
    this.#graph.context.close().catch(() => {});
    this.#graph = shared = openGraph();
    void this.read(track.clone());
  }

  #connect(track: MediaStreamTrack) {
    const { context } = this.#graph;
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
