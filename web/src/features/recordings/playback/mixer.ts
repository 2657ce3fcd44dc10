/** Applies the listener's volume, and the gains that bring every voice to one loudness. */
import type { VoiceGain } from '$lib/api/types';
import { isWebKit } from '$lib/browser/webkit';
import { factorOf, setGain } from '$lib/media/gain';

interface Voice {
  track: { id: string };
  pair: readonly HTMLMediaElement[];
}

/** Safari's Web Audio can silence an element that plays a media source. */
const canAmplify = () => 'AudioContext' in globalThis && !isWebKit();

export class Mixer {
  #gains = new Map<string, VoiceGain[]>();
  #raisedTracks = new Set<string>();
  #context: AudioContext | undefined;
  #amplifiers = new WeakMap<Voice, GainNode>();
  #factors = new WeakMap<Voice, number>();

  constructor(gains: readonly VoiceGain[] = []) {
    for (const gain of gains) {
      const trackGains = this.#gains.get(gain.track) ?? [];
      trackGains.push(gain);
      this.#gains.set(gain.track, trackGains);
      if (gain.decibels > 0) this.#raisedTracks.add(gain.track);
    }
  }

  /** Call it with every frame while playing. `volume` is from 0 to 1. */
  apply(voices: readonly Voice[], ms: number, volume: number) {
    for (const voice of voices) {
      const gains = this.#gains.get(voice.track.id);
      const decibels = gains?.find(({ at_ms, end_ms }) => at_ms <= ms && ms < end_ms)?.decibels;
      const factor = volume ** 2 * factorOf(decibels ?? 0);
      const amplifier = this.#amplifiers.get(voice) ?? this.#connect(voice);
      if (this.#factors.get(voice) === factor) continue;
      this.#factors.set(voice, factor);
      if (amplifier) setGain(amplifier, factor);
      for (const element of voice.pair) element.volume = amplifier ? 1 : Math.min(factor, 1);
    }
  }

  /** Call it from a press, without which a browser may not start Web Audio. */
  resume() {
    void this.#context?.resume();
  }

  close() {
    void this.#context?.close();
  }

  /** An element's own volume cannot exceed 1, so a voice that is raised needs Web Audio. */
  #connect(voice: Voice): GainNode | undefined {
    if (!this.#raisedTracks.has(voice.track.id) || !canAmplify()) return undefined;
    const context = (this.#context ??= new AudioContext());
    // A context that the browser has not started would silence the voice.
    if (context.state !== 'running') return undefined;
    const amplifier = new GainNode(context);
    amplifier.connect(context.destination);
    for (const element of voice.pair) context.createMediaElementSource(element).connect(amplifier);
    this.#amplifiers.set(voice, amplifier);
    this.#factors.delete(voice);
    return amplifier;
  }
}
