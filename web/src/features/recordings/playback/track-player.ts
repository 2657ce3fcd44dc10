/**
 * Plays one track on the common clock, with two media elements so that the next source is
 * preloaded.
 */
import type { SegmentListed, TrackListed } from '$lib/api/types';
import {
  AUDIO_TYPE,
  AudioFile,
  AudioStream,
  mediaSourceClass,
  videoFile,
  type Source,
} from './sources';
import { correction, indexAfter, jumps, segmentAt } from './timeline';

type TrackState = 'playing' | 'loading' | 'gap' | 'failed';

type Pair = readonly [HTMLMediaElement, HTMLMediaElement];

interface Tick {
  ms: number;
  playing: boolean;
  speed: number;
  /** Real milliseconds since the last frame. */
  passed: number;
  leads: boolean;
}

/** What recordings are made of; some tablets have no player for it. */
const FORMATS = ['video/webm; codecs="vp8"', AUDIO_TYPE];

export function playable(): boolean {
  const element = document.createElement('video');
  return FORMATS.every((format) => element.canPlayType(format) !== '');
}

/** Begin fetching the next file this long before it is needed. */
const AHEAD_MS = 4000;
const STREAM_AHEAD_MS = 8000;
/** Audio that stands still for this long no longer sets the clock. */
const STILL_MS = 1500;
/** Downloaded audio that the browser has not made ready in this time is undecodable. */
const DECODE_MS = 5000;
/** The furthest, in seconds of real time, that a video seeks ahead of a running clock. */
const MAX_SEEK_LEAD = 1.5;
/** Of one frame in how late a voice is. Firefox tells its time in steps of 40 ms; following each
 * would change the speed many times a second, which can be heard. */
const WEIGHT = 0.05;
/**
 * One of many small pictures may be this many seconds late. A seek decodes all frames since the
 * keyframe, and that work would make the other pictures late too.
 */
const SMALL_PICTURE_LAG = 2;

export class TrackPlayer {
  state: TrackState = 'gap';
  /** The file of this moment that could not be played, while `state` is 'failed'. */
  failing = '';
  /** The browser wants a press before it plays this. */
  held = false;
  /** For how many milliseconds it has been loading. */
  waited = 0;
  #front = 0;
  #lately = 0;
  #pressed = false;
  #sources: (Source | null)[] = [null, null];
  #failed = new Set<SegmentListed>();
  /** Segments of a stream that the browser rejected. Each is tried again as a file. */
  #unstreamable = new Set<SegmentListed>();
  /** The recording's time at the start of the front element's timeline. */
  #originMs = 0;
  #lastTime = 0;
  #stillMs = 0;
  #decodingMs = 0;
  #seekingMs = 0;

  constructor(
    readonly track: TrackListed,
    readonly pair: Pair,
    private readonly isOneOfMany = false,
  ) {
    pair.forEach((element, i) => {
      element.preload = 'auto';
      element.onerror = () => this.#reject(i);
    });
  }

  /** Called from a press: Safari lets sound only those elements go on that began with one. */
  press() {
    this.held = false;
    if (this.#pressed) return;
    this.#pressed = true;
    this.pair.forEach((element, i) => {
      // load() would detach a media source.
      if (this.#sources[i]) this.#play(element);
      else element.load();
      if (element !== this.front) element.pause();
    });
  }

  #play(element: HTMLMediaElement) {
    element.play().catch((error: unknown) => {
      if (error instanceof Error && error.name === 'NotAllowedError') this.held = true;
    });
  }

  /** The recording's time that is being played, or null unless the element is advancing. */
  get position(): number | null {
    const element = this.pair[this.#front]!;
    const stands = element.paused || element.ended || element.seeking || this.#stillMs > STILL_MS;
    return this.state !== 'playing' || stands ? null : this.#originMs + element.currentTime * 1000;
  }

  /** Called every frame; moves the elements to where the clock is, unless it `leads` the clock. */
  sync(ms: number, playing: boolean, speed: number, passed = 0, leads = false): TrackState {
    const placed = segmentAt(this.track, ms);
    if (placed && !this.#failed.has(placed.segment)) {
      const front = this.#load(placed.index);
      const tick = { ms, playing, speed, passed, leads: leads && front === this.#front };
      this.#front = front;
      this.#quiet(front);
      this.state = this.#follow(placed.segment, tick) ? 'playing' : 'loading';
    } else {
      this.#quiet(-1);
      this.failing = placed?.segment.url ?? '';
      this.state = placed ? 'failed' : 'gap';
    }
    this.waited = this.state === 'loading' ? this.waited + passed : 0;
    this.#preload(ms, speed);
    return this.state;
  }

  /** Returns whether the front element can play the moment. */
  #follow(segment: SegmentListed, tick: Tick): boolean {
    const element = this.pair[this.#front]!;
    const source = this.#sources[this.#front];
    const start = source?.starts.get(segment) ?? null;
    if (start === null) {
      this.#quiet(-1);
      return false;
    }
    this.#originMs = segment.start_ms - start * 1000;
    // A blob's address does not tell what it plays.
    if (element.dataset.file !== segment.url)
      Object.assign(element.dataset, { file: segment.url, start });
    const loaded = element.readyState >= HTMLMediaElement.HAVE_METADATA;
    const inPlace = loaded && this.#steer(element, tick);
    const ready = inPlace && element.readyState >= HTMLMediaElement.HAVE_CURRENT_DATA;
    const still = !element.paused && element.currentTime === this.#lastTime;
    this.#stillMs = still ? this.#stillMs + tick.passed : 0;
    this.#lastTime = element.currentTime;
    // Before a press, an iPhone may not load a file at all.
    const decoding =
      !ready && (source instanceof AudioStream || (source instanceof AudioFile && this.#pressed));
    this.#decodingMs = decoding ? this.#decodingMs + tick.passed : 0;
    if (this.#decodingMs > DECODE_MS) this.#reject(this.#front);
    return ready;
  }

  /** Sets the element's position and rate. Returns false while it seeks. */
  #steer(element: HTMLMediaElement, { ms, playing, speed, passed, leads }: Tick): boolean {
    const { kind } = this.track;
    // A file may be a little shorter than its manifest says: its last picture then stands.
    const end = Number.isFinite(element.duration) ? element.duration : Infinity;
    const wanted = Math.min((ms - this.#originMs) / 1000, end);
    const late = leads ? 0 : wanted - element.currentTime;
    // The clock does not wait for video, which therefore seeks ahead and waits for the clock.
    const lead =
      kind === 'video' && playing ? Math.min(this.#seekingMs / 1000, MAX_SEEK_LEAD) * speed : 0;
    const early = kind === 'video' && playing && element.paused && late < 0;
    const waits = early && -late <= MAX_SEEK_LEAD * speed;
    const mayLag = this.isOneOfMany && playing && late > 0 && late < SMALL_PICTURE_LAG * speed;
    const jump = !waits && !mayLag && jumps(playing ? late / speed : late);
    if (element.seeking) this.#seekingMs += passed;
    else if (jump) {
      if (lead) element.pause();
      element.currentTime = Math.min(wanted + lead, end);
      this.#seekingMs = 0;
    }
    const weight = kind === 'audio' ? WEIGHT : 1;
    this.#lately = jump || leads ? 0 : this.#lately + (late - this.#lately) * weight;
    // Hurrying costs decoding time too, so one picture of many catches up as slowly as sound.
    const mayHurry = kind === 'video' && !this.isOneOfMany;
    const rate = correction(this.#lately / speed, speed, element.playbackRate, mayHurry);
    if (element.playbackRate !== rate) element.playbackRate = rate;
    if (playing && element.paused && !element.ended && !waits && !element.seeking)
      this.#play(element);
    else if (!playing && !element.paused) element.pause();
    // A stream ignores a seek until it has data, and cuts it short at the end of that data.
    return !element.seeking && !(jump && jumps(wanted + lead - element.currentTime));
  }

  /** The element that shows the moment, or null in a gap. */
  get front(): HTMLMediaElement | null {
    return this.state === 'gap' || this.state === 'failed' ? null : this.pair[this.#front]!;
  }

  /** Forgets what failed, so that it is fetched anew. */
  retry() {
    this.#unstreamable.clear();
    this.#failed.clear();
  }

  stop() {
    for (const element of this.pair) {
      element.onerror = null;
      element.pause();
    }
    this.#free(0);
    this.#free(1);
  }

  /** Returns the side that has the segment, which is opened in the back if neither has. */
  #load(index: number): number {
    const segment = this.track.segments[index]!;
    const back = 1 - this.#front;
    const known = [this.#front, back].find((side) => this.#sources[side]?.starts.has(segment));
    if (known !== undefined) return known;
    const side = this.#sources[this.#front] ? back : this.#front;
    this.#free(side);
    this.#sources[side] = this.#open(this.pair[side]!, index);
    return side;
  }

  #open(element: HTMLMediaElement, index: number): Source {
    const segment = this.track.segments[index]!;
    if (this.track.kind === 'video') return videoFile(element, segment);
    const onFailure = (failed: SegmentListed) => this.#failed.add(failed);
    const Media = mediaSourceClass();
    return Media && !this.#unstreamable.has(segment)
      ? new AudioStream(element, new Media(), this.track.segments.slice(index), onFailure)
      : new AudioFile(element, segment, onFailure);
  }

  #preload(ms: number, speed: number) {
    const source = this.front && this.#sources[this.#front];
    source?.extend?.(ms + STREAM_AHEAD_MS * speed);
    if (source?.busy) return;
    const index = indexAfter(this.track, ms);
    const next = this.track.segments[index];
    if (next && next.start_ms - ms < AHEAD_MS * speed && !this.#failed.has(next)) this.#load(index);
    else {
      this.#free(1 - this.#front);
      if (!source) this.#free(this.#front);
    }
  }

  /** The browser cannot play that side's source. */
  #reject(side: number) {
    const source = this.#sources[side];
    const rejected = source instanceof AudioStream ? this.#unstreamable : this.#failed;
    for (const segment of source?.starts.keys() ?? []) rejected.add(segment);
    this.#free(side);
  }

  /** Phones have no more than some forty players for all voices and pictures together. */
  #free(side: number) {
    const [source, element] = [this.#sources[side], this.pair[side]!];
    if (!source) return;
    source.close?.();
    this.#sources[side] = null;
    this.#decodingMs = 0;
    delete element.dataset.file;
    element.removeAttribute('src');
    element.load();
  }

  #quiet(except: number) {
    this.pair.forEach((element, i) => {
      if (i !== except && !element.paused) element.pause();
    });
  }
}
