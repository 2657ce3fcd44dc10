/** The rows beside the player: the chapters, and between them the lines of the minutes. Pure. */
import type { Recording } from '$lib/api/types';
import type { Chapter } from './chapters';

export type MinutesLine = Recording['minutes'][number];

/** `at` is in epoch milliseconds. */
export type Row = { at: number } & ({ chapter: Chapter } | { line: MinutesLine });

/** A line is played from this long before its speech, so that the first word is whole. */
export const LINE_LEAD_MS = 1000;

export function rowsOf(chapters: readonly Chapter[], recording?: Recording): Row[] {
  const chapterRows = chapters.map((chapter) => ({ at: chapter.at, chapter }));
  if (!recording) return chapterRows;
  const start = Date.parse(recording.started_at);
  const lineRows = recording.minutes.map((line) => ({ at: start + line.at_ms, line }));
  // A conclusion that is written as its item ends stands before the next item's heading.
  const rankAtSameTime = (row: Row) => {
    if ('chapter' in row) return 1;
    return row.line.end_ms === null ? 0 : 2;
  };
  return [...chapterRows, ...lineRows].sort(
    (a, b) => a.at - b.at || rankAtSameTime(a) - rankAtSameTime(b),
  );
}

/** The line whose speech plays at this position of the recording. */
export function lineAt(lines: readonly MinutesLine[], positionMs: number): MinutesLine | undefined {
  return lines.findLast(
    ({ at_ms, end_ms }) =>
      end_ms !== null && at_ms - LINE_LEAD_MS <= positionMs && positionMs < end_ms,
  );
}
