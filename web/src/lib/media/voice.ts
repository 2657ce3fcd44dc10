/** Judges from the engine's reports whether a speaker's sound arrives. */
import { receivedCount } from './stats';

/** An engine reports to a sender every second. The browser notices a drop only after many more. */
export const CUT_OFF_MS = 3000;
/** Other packets arrive, but no report on the microphone's. A full queue delays reports for less. */
const UNREPORTED_MS = 6000;
/** Loss is judged over this long, because it comes in bursts. */
export const JUDGED_MS = 8000;
/** With more of its packets lost, a voice that arrives may not be understood. */
const MOST_LOSS = 0.2;
/** Browsers convert a report's time anew at each reading. */
const CLOCK_NOISE_MS = 100;

/** The microphone's counters at one moment. */
export interface Reading {
  at: number;
  /** Rises with whatever comes from the engine; 0 if unknown. */
  received: number;
  /** Rises with each report that packets of the microphone have arrived; 0 if none. */
  reportedAt: number;
  sent: number;
  lost: number;
}

/** `unconfirmed`: nothing may be claimed either way. */
export type Voice = 'heard' | 'unconfirmed' | 'cutOff';

export function readingOf(report: RTCStatsReport | undefined, at: number): Reading {
  const reading = { at, received: receivedCount(report), reportedAt: 0, sent: 0, lost: 0 };
  report?.forEach((entry) => {
    if (entry.kind !== 'audio') return;
    if (entry.type === 'outbound-rtp') reading.sent = entry.packetsSent;
    if (entry.type !== 'remote-inbound-rtp') return;
    reading.reportedAt = entry.timestamp;
    reading.lost = entry.packetsLost ?? 0;
  });
  return reading;
}

/** How long nothing has come from the engine. Without statistics nothing is claimed. */
export function silenceMs(readings: readonly Reading[]): number {
  const last = readings.at(-1);
  if (!last?.received) return 0;
  return last.at - readings.find((reading) => reading.received === last.received)!.at;
}

/**
 * `readings` cover up to JUDGED_MS, the latest last. `isLost`: the browser has no connection, or
 * only its signalling has none, while the sound goes on.
 */
export function judgeVoice(readings: readonly Reading[], isLost: boolean): Voice {
  if (!isAcknowledged(readings, CUT_OFF_MS)) {
    const isGone = isLost || silenceMs(readings) >= CUT_OFF_MS || hasLostUplink(readings);
    return isGone ? 'cutOff' : 'unconfirmed';
  }
  const last = readings.at(-1)!;
  // A new connection counts from zero again.
  const first = readings.find(({ reportedAt, sent }) => reportedAt && sent <= last.sent)!;
  const isClear = last.lost - first.lost <= MOST_LOSS * (last.sent - first.sent);
  return isClear ? 'heard' : 'unconfirmed';
}

/** The engine has reported on this microphone before, and no longer does, although it sends. */
function hasLostUplink(readings: readonly Reading[]): boolean {
  const [first, last] = [readings[0], readings.at(-1)];
  if (!first?.reportedAt || !last?.reportedAt || last.sent <= first.sent) return false;
  return last.at - first.at >= UNREPORTED_MS && !isAcknowledged(readings, UNREPORTED_MS);
}

function isAcknowledged(readings: readonly Reading[], withinMs: number): boolean {
  const last = readings.at(-1);
  if (!last?.reportedAt) return false;
  const recent = readings.filter(({ at }) => last.at - at <= withinMs);
  return recent.some(({ reportedAt }) => last.reportedAt - reportedAt > CLOCK_NOISE_MS);
}
