/** The stage's layout: one large video and a few beside, or everybody in pages. */
import type { MediaParticipant } from '$lib/media/room.svelte';
import type { Person, SessionView } from '$lib/api/types';
import { isGuest } from '$lib/media/identity';

/** One place on the stage: a person or the meeting room, with media or without. */
export interface Spot {
  /** The same on every device of theirs, so that a picture that is kept large outlives a reload. */
  key: string;
  person: Person | null;
  seat: MediaParticipant | null;
  room: boolean;
  own: boolean;
  screen: boolean;
}

export interface Layout {
  large: Spot | null;
  strip: Spot[];
}

const SCREEN = '/screen';

function spot(
  view: SessionView,
  seat: MediaParticipant | null,
  id: string | null,
  screen = false,
): Spot {
  const person = view.people.find((one) => one.id === (id ?? seat?.person)) ?? null;
  const own = !!person && person.id === view.me;
  const key = `${person?.id ?? seat?.identity ?? 'none'}${screen ? SCREEN : ''}`;
  return { key, person, seat, room: seat?.room ?? false, own, screen };
}

/** This device for oneself; of others the one that shows most. */
function seatOf(seats: readonly MediaParticipant[], person: string): MediaParticipant | null {
  const theirs = seats.filter((seat) => seat.person === person);
  return theirs.find((seat) => seat.own) ?? theirs.find((seat) => seat.camera) ?? theirs[0] ?? null;
}

const ofPerson = (view: SessionView, seats: readonly MediaParticipant[], person: string) =>
  spot(view, seatOf(seats, person), person);

export const speaks = (view: SessionView, { person, seat }: Spot): boolean =>
  (!!person && view.floor?.person === person.id) || (seat?.speaking ?? false);

/** Somebody whose picture was pressed stays large for as long as they are here. */
function kept(view: SessionView, seats: readonly MediaParticipant[], key: string): Spot | null {
  if (key.endsWith(SCREEN)) {
    const sharing = seats.find((seat) => seat.screen);
    return sharing ? spot(view, sharing, null, true) : null;
  }
  const room = seats.find((seat) => seat.room && seat.identity === key);
  if (room) return spot(view, room, null);
  const person = view.people.find((one) => one.id === key);
  return person?.connected || seatOf(seats, key) ? ofPerson(view, seats, key) : null;
}

/** `beside`: how many small pictures there is room for. */
export function layout(
  view: SessionView,
  seats: readonly MediaParticipant[],
  beside = 4,
  pinned = '',
): Layout {
  const others = seats.filter(
    (seat) => !seat.own && !isGuest(seat.identity) && (seat.room || seat.person !== view.me),
  );
  const shared = seats.find((seat) => seat.screen);
  const speaking = others.find((seat) => seat.speaking);
  const room = others.find((seat) => seat.room);
  const floor = view.floor?.person ?? null;
  // Whoever presides sees the room, or themselves, while nobody speaks.
  const idle = view.chair === view.me && room ? spot(view, room, null) : null;
  const talker = floor
    ? ofPerson(view, seats, floor)
    : speaking
      ? spot(view, speaking, null)
      : (idle ?? (view.chair ? ofPerson(view, seats, view.chair) : null));
  const large = kept(view, seats, pinned) ?? (shared ? spot(view, shared, null, true) : talker);

  const strip: Spot[] = [];
  const add = (one: Spot | null) => {
    if (!one || strip.length >= beside) return;
    if (large && one.key === large.key) return;
    if (!strip.some((known) => known.key === one.key)) strip.push(one);
  };
  if (view.me) add(ofPerson(view, seats, view.me));
  if (shared) add(spot(view, shared, null, true));
  if (shared || pinned) add(talker);
  if (view.chair) add(ofPerson(view, seats, view.chair));
  const rest = others
    .filter((seat) => !seat.room)
    .toSorted(
      (a, b) => Number(b.speaking) - Number(a.speaking) || Number(!!b.camera) - Number(!!a.camera),
    );
  // The meeting room is many people: it keeps the last place of the strip.
  for (const seat of rest) {
    if (strip.length < beside - (room ? 1 : 0)) {
      add(seat.person ? ofPerson(view, seats, seat.person) : spot(view, seat, null));
    }
  }
  if (room) add(spot(view, room, null));
  for (const person of view.people) {
    if (person.connected) add(ofPerson(view, seats, person.id));
  }
  return { large, strip };
}

/** Leaders, then whoever is here, then the empty seats; within each the list's own order. */
function rank(view: SessionView, person: Person): number {
  if (person.id === view.chair) return 0;
  if (person.id === view.secretary) return 1;
  if (person.connected || ['present', 'dropped'].includes(person.attendance)) return 2;
  return person.attendance === 'expected' ? 3 : 4;
}

/**
 * Everybody's place, the meeting room first. Speaking or losing the connection moves nobody: a face is
 * found where it was.
 */
export function everybody(view: SessionView, seats: readonly MediaParticipant[]): Spot[] {
  return [
    ...seats.filter((seat) => seat.room).map((seat) => spot(view, seat, null)),
    ...view.people
      .filter((person) => person.attendance !== 'removed')
      .toSorted((a, b) => rank(view, a) - rank(view, b))
      .map((person) => ofPerson(view, seats, person.id)),
  ];
}

/** Columns for so many pictures: as square as they can be. */
export const columns = (pictures: number, wide: boolean): number =>
  Math.max(1, wide ? Math.ceil(Math.sqrt(pictures)) : pictures > 2 ? 2 : 1);

export type Standing =
  | 'voted'
  | 'notVoted'
  | 'speakingNow'
  | 'floorNow'
  | 'droppedNow'
  | 'inRoomNow'
  | 'expectedNow'
  | 'leftNow'
  | 'absentNow';

/** What a small picture says beside the name; never how somebody voted. */
export function standing(view: SessionView, { person, seat }: Spot): Standing | '' {
  if (!person) return seat?.speaking ? 'speakingNow' : '';
  const { motion } = view;
  // Names are told to those who lead while the vote is open, and to all after it.
  const leads = view.my_roles.includes('chair') || view.my_roles.includes('secretary');
  if (leads && motion?.state === 'open' && person.votes) {
    return motion.ballots.some((one) => one.person === person.id) ? 'voted' : 'notVoted';
  }
  if (seat?.speaking) return 'speakingNow';
  if (view.floor?.person === person.id) return 'floorNow';
  switch (person.attendance) {
    case 'dropped':
      return 'droppedNow';
    case 'expected':
      return person.connected ? '' : 'expectedNow';
    case 'left':
      return 'leftNow';
    case 'present':
      return person.place === 'in_room' && !person.connected ? 'inRoomNow' : '';
    default:
      return 'absentNow';
  }
}
