/** Chooses what an officer hears of a session. Times are epoch milliseconds. */
import type { Recording } from '$lib/api/types';
import { intersect, merge, subtract, total, type Span } from '../late-speech/spans';
import { itemLabel, TAIL_MS, type Chapter, type Excerpt } from './chapters';

export interface KeyMoment {
  chapter: Chapter;
  excerpts: Excerpt[];
}

/** A roll call or vote plays this long after its opening, and from this long before its result. */
const AFTER_OPENING_MS = 10_000;
const BEFORE_RESULT_MS = 5000;
/** Of a long incident, this much of its start and of its end is played. */
const INCIDENT_END_MS = 30_000;
/** The items' samples share this time, so that a long agenda does not make a long audit. */
const ALL_SAMPLES_MS = 80_000;
const LONGEST_SAMPLE_MS = 20_000;
const SHORTEST_SAMPLE_MS = 10_000;
/** A shorter piece of a sample cannot be understood. */
const SHORTEST_PIECE_MS = 4000;

const spanOf = ({ from, to }: Excerpt): Span => ({ start: from, end: to });
const excerptOf = ({ start, end }: Span): Excerpt => ({ from: start, to: end });
const longestFirst = (spans: Span[]) => spans.toSorted((a, b) => total([b]) - total([a]));

/** Both ends of an event, without the waiting between them. */
function endsOf({ kind, from, at, to }: Chapter): Span[] {
  const end = to + TAIL_MS;
  const isIncident = kind === 'incident';
  const openingEnd = isIncident ? from + INCIDENT_END_MS : at + AFTER_OPENING_MS;
  const closingStart = isIncident ? end - INCIDENT_END_MS : to - BEFORE_RESULT_MS;
  return merge([
    { start: from, end: Math.min(openingEnd, end) },
    { start: Math.max(from, closingStart), end },
  ]);
}

/** The longest speech in the discussion. Without any, its middle, so that silence is heard too. */
function sampleOf(discussion: Span[], speech: Span[], sampleMs: number): Span[] {
  const pieces: Span[] = [];
  for (const { start, end } of longestFirst(intersect(speech, discussion))) {
    const length = Math.min(end - start, sampleMs - total(pieces));
    if (length >= SHORTEST_PIECE_MS) pieces.push({ start, end: start + length });
  }
  if (pieces.length) return merge(pieces);
  return longestFirst(discussion)
    .slice(0, 1)
    .map(({ start, end }) => {
      const margin = Math.max(0, end - start - sampleMs) / 2;
      return { start: start + margin, end: end - margin };
    });
}

function speechIn(recording?: Recording): Span[] {
  if (!recording) return [];
  const start = Date.parse(recording.started_at);
  return recording.marks
    .filter(({ kind }) => kind === 'speech')
    .map(({ at_ms, end_ms }) => ({ start: start + at_ms, end: start + (end_ms ?? at_ms) }));
}

/**
 * The roll call, votes and incidents, and a sample of each agenda item. Opening the recording moves
 * the samples to where somebody speaks.
 */
export function keyMomentsOf(chapters: readonly Chapter[], recording?: Recording): KeyMoment[] {
  const speech = speechIn(recording);
  const counts = chapters.filter(({ kind }) => kind === 'roll' || kind === 'vote').map(spanOf);
  const discussionOf = (item: Chapter) => subtract([spanOf(item)], counts);
  const lengthOf = (item: Chapter) => total(discussionOf(item));

  /** An item that was interrupted has several chapters, of which the longest is sampled. */
  function isSampled(item: Chapter): boolean {
    const parts = chapters.filter(({ kind, title }) => kind === 'item' && title === item.title);
    const [longest] = parts.toSorted((a, b) => lengthOf(b) - lengthOf(a));
    return item === longest && !!itemLabel(item.title) && lengthOf(item) >= LONGEST_SAMPLE_MS;
  }

  const sampledItems = chapters.filter((chapter) => chapter.kind === 'item' && isSampled(chapter));
  const shareMs = Math.floor(ALL_SAMPLES_MS / sampledItems.length / 1000) * 1000;
  const sampleMs = Math.min(Math.max(shareMs, SHORTEST_SAMPLE_MS), LONGEST_SAMPLE_MS);

  return chapters
    .filter((chapter) => chapter.kind !== 'item' || sampledItems.includes(chapter))
    .map((chapter) => {
      const isItem = chapter.kind === 'item';
      const spans = isItem ? sampleOf(discussionOf(chapter), speech, sampleMs) : endsOf(chapter);
      return { chapter, excerpts: spans.map(excerptOf) };
    });
}

/** In order of time, and joined where they overlap. */
export const excerptsOf = (moments: readonly KeyMoment[]): Excerpt[] =>
  merge(moments.flatMap(({ excerpts }) => excerpts.map(spanOf))).map(excerptOf);

export const minutesOf = (moments: readonly KeyMoment[]): number =>
  Math.ceil(total(excerptsOf(moments).map(spanOf)) / 60_000);
