/** The attachments and the vote at a moment of a recording. */
import type { Recording, TimelineMark } from '$lib/api/types';
import { covers } from './timeline';

/** A result stays to be read for so long. */
const RESULT_MS = 20_000;

export const attachmentsAt = (recording: Recording, ms: number): TimelineMark[] =>
  recording.marks.filter((mark) => mark.kind === 'paper' && covers(mark, ms));

export type Showing = Recording['showings'][number];

export const showingAt = ({ showings }: Recording, ms: number): Showing | null =>
  showings.findLast((one) => one.at_ms <= ms && ms < (one.end_ms ?? Infinity)) ?? null;

/** The vote that runs, or ended a moment ago, and whether its result was known by then. */
export function voteAt(
  recording: Recording,
  ms: number,
): { mark: TimelineMark; over: boolean } | null {
  const mark = recording.marks.findLast((one) => one.kind === 'vote' && one.at_ms <= ms);
  if (!mark) return null;
  // One that never ran to its end has only its outcome.
  const end = mark.end_ms ?? (mark.outcome ? mark.at_ms : Infinity);
  return ms < end + RESULT_MS ? { mark, over: ms >= end } : null;
}

export const nextVote = (recording: Recording, ms: number): number | null =>
  recording.marks.find((mark) => mark.kind === 'vote' && mark.at_ms > ms)?.at_ms ?? null;
