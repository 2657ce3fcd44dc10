/** Finds what the recording lacks, while the chair can still supply it. */
import type { SessionView } from '$lib/api/types';
import { opensVote } from '$features/session/console/acts';

/** A shorter lack is a pause between two speakers, or the recorder's delay in reporting. */
const PAUSE_MS = 8000;

export interface Lack {
  missing: 'sound' | 'picture' | 'roll_call' | 'vote';
  /** How long it must last before the chair is told. */
  afterMs: number;
  /** It would put the verdict in doubt, so no other notice may hide it. */
  pinned: boolean;
}

/** Sound and picture are judged apart, so that neither delays the other's notice. */
export function unrecorded(view: SessionView, source: 'microphone' | 'camera'): Lack | undefined {
  // A recorder that has stopped has its own notice.
  if (view.recorder.state !== 'recording') return undefined;
  return source === 'camera' ? lackOfPicture(view) : lackOfSound(view);
}

function lackOfSound(view: SessionView): Lack | undefined {
  const { recorder, stage } = view;
  if (recorder.media.includes('sound')) return undefined;
  if (recorder.silent_step) return { missing: recorder.silent_step, afterMs: 0, pinned: true };
  // Once a roll call or a vote has sound, the silence while people press their buttons is no gap.
  if (stage !== 'items' || isVoting(view) || !view.current_item) return undefined;
  const afterMs = isVoteNext(view) ? PAUSE_MS : 1000 * recorder.pause_seconds;
  return { missing: 'sound', afterMs, pinned: true };
}

function lackOfPicture(view: SessionView): Lack | undefined {
  const { recorder, stage } = view;
  if (recorder.media.includes('picture') || stage === 'recess') return undefined;
  const pinned = !!recorder.lacks_picture;
  const isAtVote = stage === 'items' && (isVoting(view) || isVoteNext(view));
  if (!pinned && !isAtVote && stage !== 'roll_call') return undefined;
  return { missing: 'picture', afterMs: PAUSE_MS, pinned };
}

const isVoting = ({ motion }: SessionView) => /^(open|closed)$/.test(motion?.state ?? '');

const isVoteNext = ({ motion, next }: SessionView) =>
  motion?.state === 'proposed' || [next.act, ...next.others].some((act) => opensVote(act?.code));
