/** Finds what the recording lacks, while the chair can still supply it. */
import type { SessionView } from '$lib/api/types';
import { opensVote } from '$features/session/console/acts';

/** A shorter lack is a pause between two speakers, or the recorder's delay in reporting. */
const PAUSE_MS = 8000;

export interface Lack {
  missing: 'sound' | 'picture' | 'both' | 'roll_call' | 'vote';
  /** How long it must last before the chair is told. */
  afterMs: number;
}

export function unrecorded(view: SessionView): Lack | undefined {
  const { recorder, stage, motion, next } = view;
  // A recorder that has stopped has its own notice.
  if (recorder.state !== 'recording') return undefined;
  const sound = recorder.media.includes('sound');
  const picture = recorder.media.includes('picture');
  if (!sound && recorder.silent_step) return { missing: recorder.silent_step, afterMs: 0 };
  // Once a roll call or a vote has sound, the silence while people press their buttons is no gap.
  if (stage === 'roll_call' || (stage === 'items' && /^(open|closed)$/.test(motion?.state ?? '')))
    return picture ? undefined : { missing: 'picture', afterMs: PAUSE_MS };
  if (stage !== 'items') return undefined;
  const voteIsNext =
    motion?.state === 'proposed' || [next.act, ...next.others].some((act) => opensVote(act?.code));
  if (voteIsNext && !picture) return { missing: sound ? 'picture' : 'both', afterMs: PAUSE_MS };
  if (sound || !view.current_item) return undefined;
  return { missing: 'sound', afterMs: voteIsNext ? PAUSE_MS : 1000 * recorder.pause_seconds };
}
