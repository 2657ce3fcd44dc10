/** What a media element of the player plays: one file, or consecutive audio files as one stream. */
import { getSegment } from '$lib/api/files';
import type { SegmentListed } from '$lib/api/types';
import { durationMs, readPackets, writeClusters, writeFile, writeStreamHeader } from './opus-webm';
import { JOIN_MS } from './timeline';

export const AUDIO_TYPE = 'audio/webm; codecs="opus"';
/** A stream drops its oldest segment beyond this number. */
const MAX_SEGMENTS = 8;

export interface Source {
  /** Where each segment starts on the element's timeline, in seconds; null until it is loaded. */
  readonly starts: ReadonlyMap<SegmentListed, number | null>;
  /** Whether it is not yet known which segment, if any, continues the source. */
  readonly busy?: boolean;
  /** Loads the segments that start before `ms`. Only streams have it. */
  extend?(ms: number): void;
  close?(): void;
}

type OnFailure = (segment: SegmentListed) => void;

/** iPhones have only ManagedMediaSource, or neither. */
export function mediaSourceClass(): typeof MediaSource | undefined {
  const scope: Partial<Record<'MediaSource' | 'ManagedMediaSource', typeof MediaSource>> =
    globalThis;
  return [scope.MediaSource, scope.ManagedMediaSource].find((candidate) =>
    candidate?.isTypeSupported(AUDIO_TYPE),
  );
}

export function videoFile(element: HTMLMediaElement, segment: SegmentListed): Source {
  element.src = segment.url;
  return { starts: new Map([[segment, 0]]) };
}

abstract class AudioSource implements Source {
  readonly starts = new Map<SegmentListed, number | null>();
  protected closed = false;
  #download = new AbortController();
  #objectUrl = '';

  constructor(
    protected readonly element: HTMLMediaElement,
    private readonly onFailure: OnFailure,
  ) {}

  close() {
    this.closed = true;
    this.#download.abort();
    URL.revokeObjectURL(this.#objectUrl);
  }

  protected attach(media: Blob | MediaSource) {
    this.element.src = this.#objectUrl = URL.createObjectURL(media);
  }

  /** Returns null if the segment failed or the source was closed meanwhile. */
  protected async download(segment: SegmentListed) {
    this.#download = new AbortController();
    try {
      const file = await getSegment(segment.url, this.#download.signal);
      return this.closed ? null : readPackets(file);
    } catch {
      this.starts.delete(segment);
      if (!this.closed) this.onFailure(segment);
      return null;
    }
  }
}

/** One segment, for browsers that cannot play the stream. */
export class AudioFile extends AudioSource {
  constructor(element: HTMLMediaElement, segment: SegmentListed, onFailure: OnFailure) {
    super(element, onFailure);
    this.starts.set(segment, null);
    void this.download(segment).then((packets) => {
      if (!packets) return;
      this.attach(new Blob([writeFile(packets)], { type: 'audio/webm' }));
      this.starts.set(segment, 0);
    });
  }
}

const nextEvent = (target: EventTarget, type: string) =>
  new Promise((resolve) => target.addEventListener(type, resolve, { once: true }));

/**
 * Feeds segments to one decoder, so that their borders cannot be heard. The stream ends at a gap
 * or at a segment that fails.
 */
export class AudioStream extends AudioSource {
  busy = false;
  #buffer: SourceBuffer | undefined;
  #opened: Promise<unknown>;
  #lengthMs = 0;
  /** The segment that continues the stream, unless it is being loaded. */
  #next: SegmentListed | undefined;

  constructor(
    element: HTMLMediaElement,
    private readonly media: MediaSource,
    private readonly remaining: SegmentListed[],
    onFailure: OnFailure,
  ) {
    super(element, onFailure);
    this.#opened = nextEvent(media, 'sourceopen');
    element.disableRemotePlayback = true; // or a ManagedMediaSource never opens
    this.attach(media);
    this.#queueNext();
    this.extend(Infinity);
  }

  extend(ms: number) {
    const segment = this.#next;
    if (!segment || segment.start_ms > ms) return;
    this.#next = undefined;
    this.busy = true;
    void this.#append(segment)
      .finally(() => (this.busy = false))
      .catch(() => {
        if (!this.closed) this.element.dispatchEvent(new Event('error'));
      });
  }

  #queueNext() {
    this.#next = this.remaining.shift();
    if (this.#next) this.starts.set(this.#next, null);
  }

  async #append(segment: SegmentListed) {
    const packets = await this.download(segment);
    if (!packets) {
      if (this.#buffer) this.media.endOfStream();
      return;
    }
    const startMs = this.#lengthMs;
    const lengthMs = durationMs(packets);
    this.#lengthMs += lengthMs;
    this.starts.set(segment, startMs / 1000);
    const gapMs = (this.remaining[0]?.start_ms ?? Infinity) - (segment.start_ms + lengthMs);
    const buffer = (this.#buffer ??= await this.#createBuffer());
    buffer.appendBuffer(writeClusters(packets, startMs));
    await nextEvent(buffer, 'updateend');
    await this.#dropOldest(buffer);
    if (Math.abs(gapMs) <= JOIN_MS) this.#queueNext();
    else this.media.endOfStream();
  }

  async #createBuffer() {
    await this.#opened;
    const buffer = this.media.addSourceBuffer(AUDIO_TYPE);
    buffer.appendBuffer(writeStreamHeader());
    await nextEvent(buffer, 'updateend');
    return buffer;
  }

  async #dropOldest(buffer: SourceBuffer) {
    while (this.starts.size > MAX_SEGMENTS) {
      const [oldest] = this.starts.keys();
      const [, end] = this.starts.values();
      if (!oldest || !end || end > this.element.currentTime - 1) return;
      this.starts.delete(oldest);
      buffer.remove(0, end);
      await nextEvent(buffer, 'updateend');
    }
  }
}
