/**
 * Plays one track on the common clock, with two media elements so that the next segment is
 * preloaded.
 */
import type { TrackListed } from '$lib/api/types';
import { correction, jumps, segmentAt } from './timeline';

type TrackState = 'playing' | 'loading' | 'gap' | 'failed';

type Pair = readonly [HTMLMediaElement, HTMLMediaElement];

/** What recordings are made of; some tablets have no player for it. */
const FORMATS = ['video/webm; codecs="vp8"', 'audio/webm; codecs="opus"'];

export function playable(): boolean {
  const element = document.createElement('video');
  return FORMATS.every((format) => element.canPlayType(format) !== '');
}

/** Begin fetching the next file this long before it is needed. */
const AHEAD_MS = 4000;
/** Of one frame in how late a voice is. Firefox tells its time in steps of 40 ms; following each
 * would change the speed many times a second, which can be heard. */
const WEIGHT = 0.05;

export class TrackPlayer {
  state: TrackState = 'gap';
  /** The file of this moment that could not be played, while `state` is 'failed'. */
  failing = '';
  /** The browser wants a press before it plays this. */
  held = false;
  /** Seconds behind the clock, while it plays. */
  late: number | null = null;
  #front = 0;
  #lately = 0;
  #pressed = false;
  #urls: [string, string] = ['', ''];
  #failed = new Set<string>();

  constructor(
    readonly track: TrackListed,
    readonly pair: Pair,
  ) {
    pair.forEach((element, i) => {
      element.preload = 'auto';
      element.onerror = () => this.#failed.add(this.#urls[i as 0 | 1]);
    });
  }

  /** Called from a press: Safari lets sound only those elements go on that began with one. */
  press() {
    this.held = false;
    if (this.#pressed) return;
    this.#pressed = true;
    const now = this.front;
    for (const element of this.pair) {
      if (element === now) this.#play(element);
      else element.load();
    }
  }

  #play(element: HTMLMediaElement) {
    element.play().catch((error: unknown) => {
      if (error instanceof Error && error.name === 'NotAllowedError') this.held = true;
    });
  }

  /** Called every frame; moves the elements to where the clock is. */
  sync(ms: number, playing: boolean, speed: number): TrackState {
    this.late = null;
    const placed = segmentAt(this.track, ms);
    if (!placed) {
      this.#quiet(-1);
      this.#prepare(ms);
      return (this.state = 'gap');
    }
    const { segment, index, offset } = placed;
    if (this.#failed.has(segment.url)) {
      this.#quiet(-1);
      this.failing = segment.url;
      return (this.state = 'failed');
    }
    const side = this.#load(segment.url);
    const element = this.pair[side]!;
    this.#front = side;
    this.#quiet(side);
    const next = this.track.segments[index + 1];
    if (next && segment.start_ms + segment.duration_ms - ms < AHEAD_MS) this.#fetch(next.url);
    if (element.readyState < HTMLMediaElement.HAVE_METADATA) return (this.state = 'loading');
    // A file may be a little shorter than its manifest says: its last picture then stands.
    const end = Number.isFinite(element.duration) ? element.duration : offset;
    const wanted = Math.min(offset, end);
    const late = wanted - element.currentTime;
    const { kind } = this.track;
    const jump = jumps(late);
    this.#lately = jump
      ? 0
      : this.#lately + (late - this.#lately) * (kind === 'audio' ? WEIGHT : 1);
    const rate = correction(this.#lately, speed, element.playbackRate, kind);
    if (jump && !element.seeking) element.currentTime = wanted;
    if (element.playbackRate !== rate) element.playbackRate = rate;
    if (playing && element.paused && !element.ended) this.#play(element);
    else if (!playing && !element.paused) element.pause();
    const ready = element.readyState >= HTMLMediaElement.HAVE_CURRENT_DATA && !element.seeking;
    const runs = ready && !jump && !element.paused && offset < end;
    this.late = runs ? late : null;
    return (this.state = ready ? 'playing' : 'loading');
  }

  /** The element that shows the moment, or null in a gap. */
  get front(): HTMLMediaElement | null {
    return this.state === 'gap' || this.state === 'failed' ? null : this.pair[this.#front]!;
  }

  /** Forgets what failed, so that it is fetched anew. */
  retry() {
    this.#urls.forEach((url, i) => {
      if (this.#failed.has(url)) this.#urls[i as 0 | 1] = '';
    });
    this.#failed.clear();
  }

  stop() {
    for (const element of this.pair) {
      element.onerror = null;
      element.pause();
    }
    this.#free();
  }

  #load(url: string): 0 | 1 {
    const known = this.#urls.indexOf(url);
    if (known >= 0) return known as 0 | 1;
    const side = (this.#urls[this.#front] ? 1 - this.#front : this.#front) as 0 | 1;
    this.#put(side, url);
    return side;
  }

  #fetch(url: string) {
    if (this.#urls.includes(url) || this.#failed.has(url)) return;
    this.#put((1 - this.#front) as 0 | 1, url);
  }

  #prepare(ms: number) {
    const next = this.track.segments.find(
      (segment) => segment.start_ms > ms && segment.start_ms - ms < AHEAD_MS,
    );
    if (next) this.#fetch(next.url);
    else this.#free();
  }

  /** Phones have no more than some forty players for all voices and pictures together. */
  #free() {
    this.pair.forEach((element, i) => {
      if (!this.#urls[i as 0 | 1]) return;
      this.#urls[i as 0 | 1] = '';
      element.removeAttribute('src');
      element.load();
    });
  }

  #put(side: 0 | 1, url: string) {
    this.#urls[side] = url;
    this.pair[side]!.src = url;
  }

  #quiet(except: number) {
    this.pair.forEach((element, i) => {
      if (i !== except && !element.paused) element.pause();
    });
  }
}
