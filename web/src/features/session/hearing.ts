/** Keeps the times at which this device lately received no sound, for its heartbeat. Pure. */

/** No shorter than the rule `hearing.recent_seconds`. */
const RECENT_MS = 180_000;
/** A single empty sample also occurs when a microphone has only just been opened. */
const SHORTEST_GAP_MS = 3000;
/** A page that returns within this time was reloaded. After longer, another may have played. */
const RELOAD_MS = 30_000;

/** In milliseconds by this device's clock. */
export interface HearingLog {
  since: number;
  until: number;
  gaps: [number, number][];
}

/** In seconds by the server's clock. */
export interface Hearing {
  since: number;
  gaps: [number, number][];
  ongoing: boolean;
}

/** The log of a page that begins now. It continues that of the page before, after a reload. */
export function resumeLog(earlier: HearingLog | null, now: number): HearingLog {
  if (earlier && now - earlier.until < RELOAD_MS) return extendLog(earlier, now, true);
  return { since: now, until: now, gaps: [] };
}

/** Adds the time since the last sample. */
export function extendLog(log: HearingLog, now: number, missed: boolean): HearingLog {
  if (now < log.until) return resumeLog(null, now); // the clock was set back
  const gaps = [...log.gaps];
  if (missed) {
    const continued = gaps.at(-1)?.[1] === log.until ? gaps.pop() : undefined;
    gaps.push([continued?.[0] ?? log.until, now]);
  }
  const kept = gaps.filter((gap) => gap[1] === now || (isLong(gap) && gap[1] > now - RECENT_MS));
  return { since: log.since, until: now, gaps: kept };
}

/** `offset` is by how many milliseconds the server's clock is ahead. */
export function toHearing(log: HearingLog, offset: number): Hearing {
  const second = (ms: number) => Math.round((ms + offset) / 1000);
  const gaps = log.gaps.filter(isLong);
  return {
    since: second(log.since),
    gaps: gaps.map(([from, to]) => [second(from), second(to)]),
    ongoing: gaps.at(-1)?.[1] === log.until,
  };
}

const isLong = ([from, to]: [number, number]) => to - from >= SHORTEST_GAP_MS;
