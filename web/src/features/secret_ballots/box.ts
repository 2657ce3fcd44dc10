/** Who a secret ballot on devices waits for. */
import type { Motion, Person, SessionView } from '$lib/api/types';

/** By name or in the box. Of a box only chair and secretary know it before the close. */
export const hasVoted = (motion: Motion | null, person: string): boolean =>
  motion?.box
    ? motion.box.voters.includes(person)
    : !!motion?.ballots.some((ballot) => ballot.person === person);

/** Why a board member who has yet to open the box cannot do so now, if they cannot. */
export const hindrance = (box: NonNullable<Motion['box']>, person: string) =>
  box.without_part.includes(person) ? 'lost' : box.board_away.includes(person) ? 'away' : null;

/** Whether those who are not hindered are fewer than it takes to open the box. */
export const tooFewToOpen = (box: NonNullable<Motion['box']>): boolean =>
  box.board.filter((one) => !hindrance(box, one)).length < box.threshold;

/** Those present who may vote and have not. */
export const yetToVote = (view: SessionView, motion: Motion | null): Person[] =>
  view.people.filter(
    (one) => one.attendance === 'present' && one.votes && !hasVoted(motion, one.id),
  );
