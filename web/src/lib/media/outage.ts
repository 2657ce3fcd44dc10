/** Diagnoses why there is no media, so that the right person is asked to act. */

export type OutageCause =
  /** It has only just gone, or begun. */
  | 'briefly'
  /** This device has no network at all. */
  | 'offline'
  /** The media engine answered, and would not have us. */
  | 'refused'
  /** The application answers at once and the engine never did: something between us and it. */
  | 'blocked'
  /** It lasts, and nothing shows why. A slow line looks like this. */
  | 'unexplained';

/** What an attempt came to. */
export type Failure = 'application' | 'refused' | 'unreachable';

export interface Outage {
  waitedMs: number;
  online: boolean;
  /** Of the attempts that have ended, the last one last. */
  failures: readonly Failure[];
  /** How long the application took over its last media token. */
  answerMs: number;
  /** This page has had a connection to the engine. */
  hasConnected: boolean;
}

/** A restart of the engine or a lift takes less; whoever waits longer wants to know why. */
const BRIEF_MS = 20_000;
/** On a line that answers more slowly, an attempt can run out of time without being blocked. */
const PROMPT_MS = 500;
/** The first attempt is short, and shares the line with the page's downloads. */
const FAILURES_TO_BLAME = 2;

export function diagnoseOutage(outage: Outage): OutageCause {
  if (!outage.online) return 'offline';
  if (outage.waitedMs < BRIEF_MS) return 'briefly';
  const latest = outage.failures.slice(-FAILURES_TO_BLAME);
  if (latest.at(-1) === 'refused') return 'refused';
  const unreachable = latest.filter((failure) => failure === 'unreachable');
  const isPrompt = outage.answerMs < PROMPT_MS;
  const isBlocked = unreachable.length === FAILURES_TO_BLAME && isPrompt && !outage.hasConnected;
  return isBlocked ? 'blocked' : 'unexplained';
}
