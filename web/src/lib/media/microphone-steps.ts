/** Chooses how the microphone is encoded, from what was measured of the line. Pure. */
import type { Sample } from './connection-quality';

export interface Encoding {
  packetMs: number;
  bitrate: number;
  /** Each packet repeats the one before it (RED). */
  redundant: boolean;
  /** The browser may probe the line for more bandwidth. */
  probes: boolean;
}

/**
 * From the widest step to the narrowest. With headers they take 85, 58, 30 and 17 kbit/s.
 * WebKit's longest packets have 60 ms, so there the last takes about 22.
 */
export const STEPS: readonly Encoding[] = [
  { packetMs: 20, bitrate: 24_000, redundant: true, probes: true },
  { packetMs: 60, bitrate: 24_000, redundant: true, probes: true },
  { packetMs: 60, bitrate: 20_000, redundant: false, probes: false },
  { packetMs: 120, bitrate: 12_000, redundant: false, probes: false },
];
const LONG_PACKETS = 1;
const NO_REDUNDANCY = 2;
const NARROWEST = 3;
/** Of a step's rate, if its sound must be sent twice. */
const REDUNDANT_SHARE = 0.5;

/** A line with a round trip this long is seldom wide, and finding out would cost speech. */
const LONG_TRIP_MS = 450;
const VERY_LONG_TRIP_MS = 800;
/** A round trip this much over the shortest recent one shows a full queue. */
const QUEUE_MS = 400;
/** More than a radio link loses by itself. */
const OVERLOAD_LOSS = 0.15;
/** The line is so much too narrow that the next step would not fit either. */
const HEAVY_LOSS = 0.3;

// These count samples, which are two seconds apart.
const REMEMBERED_TRIPS = 30;
const STRAINED_TO_NARROW = 2;
/** After narrowing, the queue drains and the reports catch up. */
const SETTLING = 3;
const CALM_TO_WIDEN = 8;
const MOST_PATIENCE = 128;

export interface Uplink {
  /** The step that congestion has forced. */
  forcedStep: number;
  recentTrips: readonly number[];
  /** Samples in a row that showed congestion; negative while a change settles. */
  strained: number;
  /** Samples since the last change or congestion in which the line carried speech or a picture. */
  calm: number;
  /** Calm samples needed for a wider step. It doubles whenever a wider step fails. */
  patience: number;
  /** The last change was to a wider step, which has not proved itself yet. */
  isTrying: boolean;
}

export const initialUplink: Uplink = {
  forcedStep: 0,
  recentTrips: [],
  strained: 0,
  calm: 0,
  patience: CALM_TO_WIDEN,
  isTrying: false,
};

/**
 * LiveKit drops a track's packets once their format changes. Its tracks keep their redundancy,
 * and a narrow step takes its room from the rate.
 */
export function encodingOf(step: number, isLiveKit: boolean): Encoding {
  const encoding = STEPS[step]!;
  if (encoding.redundant || !isLiveKit) return encoding;
  return { ...encoding, redundant: true, bitrate: encoding.bitrate * REDUNDANT_SHARE };
}

/** The index in `STEPS` that the microphone should use now. */
export function stepOf({ forcedStep, recentTrips }: Uplink): number {
  const shortestTrip = recentTrips.length ? Math.min(...recentTrips) : 0;
  if (shortestTrip >= VERY_LONG_TRIP_MS) return Math.max(forcedStep, NO_REDUNDANCY);
  return shortestTrip >= LONG_TRIP_MS ? Math.max(forcedStep, LONG_PACKETS) : forcedStep;
}

/** Whether the line loses so much of the member's speech that pictures must make room. */
export function losesSpeech({ speaks, speechLoss }: Sample): boolean {
  return speaks && speechLoss > OVERLOAD_LOSS;
}

/** The state after one more sample. */
export function nextUplink(before: Uplink, sample: Sample, sendsCamera: boolean): Uplink {
  const { rtt, speaks } = sample;
  const recentTrips = rtt === null ? before.recentTrips : [...before.recentTrips, rtt];
  const state = { ...before, recentTrips: recentTrips.slice(-REMEMBERED_TRIPS) };
  if (state.strained < 0) return { ...state, strained: state.strained + 1 };
  const hasQueue = rtt !== null && rtt - Math.min(...state.recentTrips) > QUEUE_MS;
  // The browser answers a queue by lowering the camera's rate, so the camera goes first.
  if (losesSpeech(sample) || (speaks && hasQueue && !sendsCamera)) {
    return afterStrain(state, sample.speechLoss, sendsCamera);
  }
  // Silence says nothing about how much the line carries.
  const isProof = !hasQueue && (speaks || sendsCamera);
  return isProof ? afterCalm(state) : { ...state, strained: 0 };
}

function afterStrain(state: Uplink, loss: number, sendsCamera: boolean): Uplink {
  const strained = { ...state, strained: state.strained + 1, calm: 0 };
  if (strained.strained < STRAINED_TO_NARROW) return strained;
  const isHeavy = loss > HEAVY_LOSS;
  if (sendsCamera && !isHeavy) return { ...strained, strained: 0 };
  // A queue without loss may be the other direction's, which no step shortens.
  const lastStep = loss > OVERLOAD_LOSS ? NARROWEST : NO_REDUNDANCY;
  const nextStep = Math.max(stepOf(state) + 1, isHeavy ? NO_REDUNDANCY : 0);
  return {
    ...strained,
    forcedStep: Math.max(state.forcedStep, Math.min(nextStep, lastStep)),
    strained: -SETTLING,
    patience: state.isTrying ? Math.min(MOST_PATIENCE, state.patience * 2) : state.patience,
    isTrying: false,
  };
}

function afterCalm(before: Uplink): Uplink {
  const state = { ...before, strained: 0, calm: before.calm + 1 };
  if (state.isTrying && state.calm >= CALM_TO_WIDEN) {
    state.isTrying = false;
    state.patience = CALM_TO_WIDEN;
  }
  if (state.forcedStep === 0 || state.calm < state.patience) return state;
  return { ...state, forcedStep: state.forcedStep - 1, calm: 0, isTrying: true };
}
