/** Finds what the recording lacks, during a roll call, and just before and during a vote. */
import type { SessionView } from '$lib/api/types';
import { opensVote } from '$features/session/console/acts';

export function unrecorded({ recorder, stage, motion, next }: SessionView) {
  const voting =
    /^(proposed|open|closed)$/.test(motion?.state ?? '') ||
    [next.act, ...next.others].some((act) => opensVote(act?.code));
  const due = stage === 'roll_call' || (stage === 'items' && voting);
  // A recorder that has stopped has its own notice.
  if (!due || recorder.state !== 'recording') return undefined;
  const missing = (['sound', 'picture'] as const).filter((one) => !recorder.media.includes(one));
  return missing.length > 1 ? 'both' : missing[0];
}
