/** Finds the silences of a recording that may be skipped. */
import type { Recording } from '$lib/api/types';
import { merge, type Span } from '../late-speech/spans';

/** The recorder notices speech up to a second after it began. */
const LEAD_MS = 1500;
const TAIL_MS = 1000;
const SHORTEST_MS = 2000;
/** A silent turn, vote or drop may be a fault, which the listener must notice. */
const KEPT_MARKS = ['speech', 'floor', 'late', 'lost'];

/** A recording that does not say when somebody spoke has none. */
export function silencesOf(recording: Recording): Span[] {
  const { marks, counts, gaps, tracks, duration_ms } = recording;
  if (!marks.some(({ kind }) => kind === 'speech')) return [];
  const clips = tracks.filter(({ source }) => source === 'screen_share_audio');
  const kept = [
    ...[...marks.filter(({ kind }) => KEPT_MARKS.includes(kind)), ...counts].map(
      ({ at_ms, end_ms }) => ({ start: at_ms, end: end_ms ?? duration_ms }),
    ),
    ...gaps.map(({ from_ms, to_ms }) => ({ start: from_ms, end: to_ms })),
    ...clips
      .flatMap(({ segments }) => segments)
      .map(({ start_ms, duration_ms }) => ({ start: start_ms, end: start_ms + duration_ms })),
  ];
  const padded = merge(
    kept.map(({ start, end }) => ({ start: start - LEAD_MS, end: end + TAIL_MS })),
  );
  return padded
    .map(({ start }, place) => ({ start: padded[place - 1]?.end ?? 0, end: start }))
    .filter(({ start, end }) => end - start >= SHORTEST_MS);
}
