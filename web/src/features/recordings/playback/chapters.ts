/** A session's chapters. Times are epoch milliseconds. */
import type { LoggedChapter, Recording, TimelineMark } from '$lib/api/types';
import { lengthOf } from '$texts/vi/late-speech';
import { pointsOf } from './points';

export interface Excerpt {
  from: number;
  to: number;
}

/** It happened `at`, and is played `from` a little earlier. */
export type Chapter = Omit<LoggedChapter, 'at' | 'until' | 'routine'> & Excerpt & { at: number };

/** The chair puts a question, or gives a warning, before the act is logged. */
export const LEAD_MS = { roll: 0, item: 0, vote: 5000, incident: 15_000 };
export const TAIL_MS = 10_000;
const DROPS = ['late', 'lost', 'presence'];

function fromLog({ at, until, ...chapter }: LoggedChapter): Chapter {
  const time = Date.parse(at);
  return { ...chapter, at: time, from: time - LEAD_MS[chapter.kind], to: Date.parse(until) };
}

function fromMark(mark: TimelineMark, start: number): Chapter {
  const [at, to] = [start + mark.at_ms, start + (mark.end_ms ?? mark.at_ms)];
  const kind = mark.kind === 'item' || mark.kind === 'vote' ? mark.kind : 'incident';
  const note = kind === 'item' ? '' : mark.detail;
  const figures = mark.kind === 'late' ? lengthOf(to - at) : '';
  return { kind, at, from: at, to, title: mark.label, note, figures, outcome: '', motion: '' };
}

/** An open recording adds the speakers' lost connections, or all chapters if none was given. */
export function chaptersOf(logged: readonly LoggedChapter[], recording?: Recording): Chapter[] {
  if (!recording) return logged.map(fromLog);
  const points = pointsOf(recording).filter(({ kind }) => kind !== 'vote');
  const marks = logged.length
    ? points.filter(({ kind }) => DROPS.includes(kind))
    : [...recording.marks.filter(({ kind }) => kind === 'item' || kind === 'vote'), ...points];
  const start = Date.parse(recording.started_at);
  const marked = marks.map((mark) => fromMark(mark, start));
  return [...logged.map(fromLog), ...marked].sort((a, b) => a.at - b.at);
}

/** The chapter to mark. A key point stays marked after its end, until the next item begins. */
export function chapterAt(chapters: readonly Chapter[], now: number): Chapter | undefined {
  const item = chapters.findLast(({ kind, at }) => kind === 'item' && at <= now);
  const lasts = ({ to }: Chapter) => now <= to + (item && item.at >= to ? 0 : TAIL_MS);
  return (
    chapters.findLast((point) => point.kind !== 'item' && point.from <= now && lasts(point)) ?? item
  );
}

/** The number that begins an item's title, such as "3a". A recess has none. */
export const itemLabel = (title: string): string => /^\d+[a-z]*/.exec(title)?.[0] ?? '';

/** Moves ascending positions `gap` apart where that fits, but none by more than two gaps. */
export function spread(positions: readonly number[], gap: number, width: number): number[] {
  const step = Math.min(gap, width / positions.length);
  let last = -step;
  return positions.map((position, index) => {
    last = Math.min(Math.max(position, last + step), width - step * (positions.length - 1 - index));
    last = Math.min(Math.max(last, position - 2 * gap), position + 2 * gap);
    return last;
  });
}
