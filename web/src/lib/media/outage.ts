/** Diagnoses why there is no media, so that the right person is asked to act. */

export type OutageCause =
  /** It has only just gone, or begun. */
  | 'briefly'
  /** This device has no network at all. */
  | 'offline'
  /** The media engine answered, and would not have us. */
  | 'refused'
  /** The application answers and the engine does not: something between us and it. */
  | 'blocked';

/** What the last attempt came to; null while the first is under way. */
export type Failure = 'application' | 'refused' | 'unreachable' | null;

/** A restart of the engine or a lift takes less; whoever waits longer wants to know why. */
const BRIEF_MS = 20_000;

export function diagnoseOutage(waited: number, online: boolean, failure: Failure): OutageCause {
  if (!online) return 'offline';
  if (waited < BRIEF_MS) return 'briefly';
  if (failure === 'application') return 'offline';
  return failure === 'refused' ? 'refused' : 'blocked';
}
