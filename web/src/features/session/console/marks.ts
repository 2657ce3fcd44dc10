/** Who stands on the sheet of names, and what the marks on it would add to the log. */
import type { Choice, Motion, Person, SessionView } from '$lib/api/types';
import { siteOf } from '../site-of';

export type Hand = Choice | 'none';
export type Presence = 'in_room' | 'excused' | 'unseen';
export type Marks<T> = Record<string, T | undefined>;

/** Vietnamese lists go by the given name, which is the last word. */
export function inRollOrder<Named extends { name: string }>(people: Named[]): Named[] {
  const key = ({ name }: Named) =>
    `${name
      .replace(/ [A-Z]$/, '')
      .split(' ')
      .at(-1)} ${name}`;
  return [...people].sort((a, b) => key(a).localeCompare(key(b), 'vi'));
}

const inRoom = (person: Person) => person.attendance === 'present' && person.place === 'in_room';

/** A ballot from the member's own device cannot be changed on the sheet. */
export const votedAlone = (motion: Motion, person: string) =>
  motion.ballots.some((ballot) => ballot.person === person && !ballot.by_hand);

export const presides = ({ me, chair, secretary }: SessionView) => me === chair || me === secretary;

export const isAtOwnSite = (view: SessionView, person: Person) =>
  siteOf(view, person.id) === siteOf(view, view.me);

/** Those whose hands the viewer may enter: a site's teller enters only its own. */
export function votersInRoom(view: SessionView): Person[] {
  const voters = view.people.filter((person) => person.votes && inRoom(person));
  return inRollOrder(presides(view) ? voters : voters.filter((one) => isAtOwnSite(view, one)));
}

export const loggedHand = (motion: Motion, person: string): Choice | undefined =>
  motion.ballots.find((ballot) => ballot.person === person)?.choice;

/** The marks that differ from the log. A `choice` of null strikes a hand. */
export function newHands(view: SessionView, motion: Motion, marks: Marks<Hand>) {
  return votersInRoom(view).flatMap(({ id }) => {
    const mark = marks[id];
    if (!mark || votedAlone(motion, id) || mark === (loggedHand(motion, id) ?? 'none')) return [];
    return [{ person: id, choice: mark === 'none' ? null : mark }];
  });
}

/** The whole cell's counts as they would be with these marks. */
export function provisionalCounts(view: SessionView, motion: Motion, marks: Marks<Hand>) {
  const choices = new Map<string, Choice | null>(motion.ballots.map((b) => [b.person, b.choice]));
  for (const { person, choice } of newHands(view, motion, marks)) choices.set(person, choice);
  const count = (wanted: Choice) => [...choices.values()].filter((one) => one === wanted).length;
  const hasNoChoice = (person: string) => !choices.get(person);
  const unlinked = withoutLink(motion).filter(hasNoChoice);
  const waiting = view.people.filter(
    ({ id, votes, attendance }) =>
      votes && attendance === 'present' && hasNoChoice(id) && !unlinked.includes(id),
  );
  return {
    approve: count('approve'),
    disapprove: count('disapprove'),
    abstain: count('abstain'),
    waiting: waiting.length,
    unlinked: unlinked.length,
    kept_out: keptOut(motion).filter(hasNoChoice).length,
    absent: motion.absent,
  };
}

/** How many hands the viewer has still to mark or to send. Their own ballot is not one. */
export function handsToEnter(view: SessionView, motion: Motion, marks: Marks<Hand>): number {
  const unmarked = votersInRoom(view).filter(
    ({ id }) => id !== view.me && !marks[id] && !loggedHand(motion, id),
  );
  return unmarked.length + newHands(view, motion, marks).length;
}

/** The voters who have no ballot, and wait to be checked in or let in. */
export const keptOut = ({ short_of_time = [] }: Motion): string[] =>
  short_of_time.filter(({ waits }) => waits).map(({ person }) => person);

/** The other voters who have no ballot, and no link with which to cast one. */
export function withoutLink(motion: Motion): string[] {
  const { short_of_time = [], disconnected } = motion;
  const unlinked = short_of_time.filter(({ until }) => !until).map(({ person }) => person);
  const waiting = keptOut(motion);
  return [...new Set([...disconnected, ...unlinked])].filter((id) => !waiting.includes(id));
}

/** Those of whom the roll knows nothing yet, or only that they are absent. */
export const uncounted = (view: SessionView): Person[] =>
  inRollOrder(
    view.people.filter((one) => !one.barred && /^(expected|absent)/.test(one.attendance)),
  );

/** A device or telephone that is connected to a hybrid session may be anywhere. */
export const mayBeRemote = (view: SessionView, person: Person) =>
  view.mode !== 'in_room' &&
  (person.connected || !!view.telephones?.calls.some((call) => call.person === person.id));

export const loggedPresence = (person: Person): Presence | undefined =>
  person.attendance === 'absent_reason' ? 'excused' : undefined;

/** "All present" spares those who sent an excuse, were marked absent, or cannot be seen. */
export function allPresent(view: SessionView): Marks<Presence> {
  const expected = uncounted(view).filter(
    (one) =>
      one.attendance === 'expected' && !mayBeRemote(view, one) && !siteOf(view, one.id)?.cut_off,
  );
  return Object.fromEntries(expected.map((one) => [one.id, one.reason ? 'excused' : 'in_room']));
}

export function newPresence(view: SessionView, marks: Marks<Presence>) {
  const marked = (wanted: Presence) =>
    uncounted(view).filter((one) => marks[one.id] === wanted && loggedPresence(one) !== wanted);
  return { present: marked('in_room'), excused: marked('excused') };
}
