/**
 * Brings the voices of a call to one loudness. An element's own volume cannot exceed 1, so a quiet
 * voice plays through Web Audio. Its element then plays on in silence, which Chromium requires.
 */
import type { RemoteTrack } from 'livekit-client';
import { mayBeAndroid } from '../browser/android';
import { factorOf, setGain } from './gain';
import { VoiceLevel } from './voice-level';

const READING_MS = 100;
/** About the length of one reading. */
const READING_SAMPLES = 4096;
/** A smaller gain is not worth the change to Web Audio, which can be heard. */
const SMALLEST_GAIN_DB = 3;
/** The limiter raises all that passes it by this much. */
const LIMITER_GAIN_DB = 1.7;

interface Voice {
  level: VoiceLevel;
  source: MediaStreamAudioSourceNode;
  analyser: AnalyserNode;
  amplifier: GainNode | null;
}

/** Only some browsers can choose the loudspeaker of Web Audio. */
type Context = AudioContext & { sinkId?: string; setSinkId?: (id: string) => Promise<void> };

const loudspeakerOf = ({ sinkId }: { sinkId?: string }) =>
  sinkId === 'default' ? '' : (sinkId ?? '');

export class Leveller {
  #context: Context = new AudioContext();
  #limiter = new DynamicsCompressorNode(this.#context, { threshold: -3, knee: 0, ratio: 20 });
  #voices = new Map<HTMLMediaElement, Voice>();
  #samples = new Float32Array(READING_SAMPLES);
  #loudspeaker = '';
  #timer = setInterval(() => this.#update(), READING_MS);

  /** `playing` is read as it changes. `isSending` says whether the own microphone is on. */
  constructor(
    private readonly playing: ReadonlyMap<RemoteTrack, HTMLMediaElement>,
    private readonly isSending: () => boolean,
  ) {
    this.#limiter.connect(this.#context.destination);
  }

  close() {
    clearInterval(this.#timer);
    void this.#context.close();
  }

  #update() {
    const elements = new Set(this.playing.values());
    for (const [element, voice] of this.#voices) {
      if (elements.has(element)) continue;
      voice.source.disconnect();
      voice.amplifier?.disconnect();
      this.#voices.delete(element);
    }
    const isRunning = this.#context.state === 'running';
    if (!isRunning) this.#resume();
    for (const [track, element] of this.playing) {
      // A shared clip keeps its loudness, and a microphone that was never on costs nothing.
      const isWanted = String(track.source) === 'microphone' && !track.isMuted;
      const voice = this.#voices.get(element) ?? (isWanted ? this.#add(track, element) : null);
      if (!voice) continue;
      const gain = isRunning && isWanted ? voice.level.gainAfter(this.#powerOf(voice)) : 0;
      this.#apply(gain, voice, element);
    }
  }

  /** A browser starts Web Audio only once the page has had a press. */
  #resume() {
    if (navigator.userActivation?.hasBeenActive === false) return;
    this.#context.resume().catch(() => {});
  }

  #add(track: RemoteTrack, element: HTMLMediaElement): Voice {
    const source = this.#context.createMediaStreamSource(new MediaStream([track.mediaStreamTrack]));
    const analyser = new AnalyserNode(this.#context, { fftSize: READING_SAMPLES });
    source.connect(analyser);
    const voice = { level: new VoiceLevel(), source, analyser, amplifier: null };
    this.#voices.set(element, voice);
    return voice;
  }

  #powerOf({ analyser }: Voice): number {
    analyser.getFloatTimeDomainData(this.#samples);
    return this.#samples.reduce((sum, sample) => sum + sample * sample, 0) / READING_SAMPLES;
  }

  #apply(gain: number, voice: Voice, element: HTMLMediaElement) {
    const wantsAmplifier = voice.amplifier !== null || gain >= SMALLEST_GAIN_DB;
    if (wantsAmplifier && this.#canAmplify(element)) {
      if (!voice.amplifier) {
        voice.amplifier = new GainNode(this.#context);
        voice.source.connect(voice.amplifier).connect(this.#limiter);
      }
      setGain(voice.amplifier, factorOf(gain - LIMITER_GAIN_DB));
      element.volume = 0;
      return;
    }
    if (voice.amplifier) {
      voice.source.disconnect(voice.amplifier);
      voice.amplifier.disconnect();
      voice.amplifier = null;
    }
    element.volume = Math.min(factorOf(gain), 1);
  }

  #canAmplify(element: HTMLMediaElement): boolean {
    // Android's echo canceller may not know of Web Audio, and would send the voice back.
    if (mayBeAndroid() && this.isSending()) return false;
    const loudspeaker = loudspeakerOf(element);
    if (loudspeaker !== this.#loudspeaker) {
      this.#loudspeaker = loudspeaker;
      this.#context.setSinkId?.(loudspeaker).catch(() => {});
    }
    const isSameLoudspeaker = loudspeakerOf(this.#context) === loudspeaker;
    return this.#context.state === 'running' && isSameLoudspeaker && !element.paused;
  }
}
