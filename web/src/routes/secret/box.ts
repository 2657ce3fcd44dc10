/** Who a secret ballot on devices waits for. */
import type { Motion, Person, SessionView } from '$lib/api/types';

/** By name or in the box. Of a box only chair and secretary know it before the close. */
export const hasVoted = (motion: Motion | null, person: string): boolean =>
  motion?.box
    ? motion.box.voters.includes(person)
    : !!motion?.ballots.some((ballot) => ballot.person === person);

/** Those present who may vote and have not. */
export const yetToVote = (view: SessionView, motion: Motion | null): Person[] =>
  view.people.filter(
    (one) => one.attendance === 'present' && one.votes && !hasVoted(motion, one.id),
  );
