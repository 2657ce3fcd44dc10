/** A roll call or vote at a moment of the recording: its figures and its faces. */
import type { RecordedCount, RecordedVoter, Recording, TrackListed } from '$lib/api/types';

/** The faces stay this long after the result. */
const AFTER_MS = 3000;
/** In pixels. A narrower tile has no room for a name. */
const NARROWEST_FACE = 76;

export function countAt({ counts }: Recording, ms: number): RecordedCount | null {
  return counts.findLast((count) => count.at_ms <= ms && ms < count.end_ms + AFTER_MS) ?? null;
}

/** `counted` is a check-in, or a ballot whose choice is not shown. */
export type Standing = NonNullable<RecordedVoter['choice']> | 'counted' | 'waiting' | 'absent';

export function standingAt(voter: RecordedVoter, ms: number): Standing {
  if (voter.absent) return 'absent';
  if (voter.at_ms === null || ms < voter.at_ms) return 'waiting';
  return voter.choice ?? 'counted';
}

/** Those who have not voted follow those in favour, which shows whether they could decide. */
const ORDER: Standing[] = ['approve', 'counted', 'waiting', 'disapprove', 'abstain', 'absent'];

/** How many voters have each standing, in the order of the pips. */
export function figuresAt(count: RecordedCount, ms: number): [Standing, number][] {
  const standings = count.voters.map((voter) => standingAt(voter, ms));
  return ORDER.map((standing) => [standing, standings.filter((one) => one === standing).length]);
}

/** The time of the latest ballot or check-in up to `ms`; the figures change only with it. */
export function lastChange(count: RecordedCount, ms: number): number {
  const times = count.voters.map((voter) => voter.at_ms ?? Infinity);
  return Math.max(-1, ...times.filter((time) => time <= ms));
}

/** The cameras of meeting rooms during a count. They show the voters who sit there. */
export function roomCameras(recording: Recording, count: RecordedCount): TrackListed[] {
  return recording.tracks.filter(
    ({ person, source, segments }) =>
      person === null &&
      source === 'camera' &&
      segments.some(
        ({ start_ms, duration_ms }) =>
          start_ms < count.end_ms && count.at_ms < start_ms + duration_ms,
      ),
  );
}

/** The number of columns at which this many faces are largest in a box. */
export function columnsFor(faces: number, width: number, height: number): number {
  const faceWidth = (columns: number) =>
    Math.min(width / columns, ((height / Math.ceil(faces / columns)) * 16) / 9);
  let best = 1;
  for (let columns = 2; columns <= Math.min(faces, width / NARROWEST_FACE); columns++) {
    if (faceWidth(columns) > faceWidth(best)) best = columns;
  }
  return best;
}
