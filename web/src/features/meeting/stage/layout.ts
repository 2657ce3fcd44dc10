/** The stage's layout: one large video and a few beside, or everybody in pages. */
import type { MediaParticipant } from '$lib/media/room.svelte';
import type { Person, SessionView } from '$lib/api/types';
import { siteOfDevice, type Site } from '$features/session/site-of';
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
  /** A site without a link, and so without a picture. */
  cutSite?: Site;
}

interface Layout {
  large: Spot | null;
  strip: Spot[];
  /** How many more the gallery shows. */
  others: number;
}

const SCREEN = '/screen';

function spot(
  view: SessionView,
  seat: MediaParticipant | null,
  id: string | null,
  screen = false,
): Spot {
  const person = personOf(view, id ?? seat?.person) ?? null;
  const own = !!person && person.id === view.me;
  const key = `${person?.id ?? seat?.identity ?? 'none'}${screen ? SCREEN : ''}`;
  return { key, person, seat, room: seat?.room ?? false, own, screen };
}

/** This device for oneself; of others the one that shows most. */
function seatOf(seats: readonly MediaParticipant[], person: string): MediaParticipant | null {
  const theirs = seats.filter((seat) => seat.person === person);
  return theirs.find((seat) => seat.own) ?? theirs.find((seat) => seat.camera) ?? theirs[0] ?? null;
}

/** Who sits in the meeting room without a camera of their own is seen in the room's picture. */
const inHall = (person: Person | undefined, seats: readonly MediaParticipant[]): boolean =>
  person?.place === 'in_room' && !seatOf(seats, person.id)?.camera;

/** The site of a room's picture, if the session has several. Without a device it is the main room. */
export const siteOfSeat = (view: SessionView, seat: MediaParticipant | null) =>
  siteOfDevice(view, seat?.identity.split('.')[1] ?? '');

const sitsAt = (view: SessionView, person: string, seat: MediaParticipant | null): boolean =>
  siteOfSeat(view, seat)?.people.includes(person) ?? true;

/** How many are present in this room device's picture; without one, in the main room. */
export const hallCount = (view: SessionView, seat: MediaParticipant | null = null): number =>
  view.people.filter(
    (one) => one.place === 'in_room' && one.attendance === 'present' && sitsAt(view, one.id, seat),
  ).length;

export const isGuestSpot = (view: SessionView, { person }: Spot): boolean =>
  !!view.guest_people?.some((guest) => guest.id === person?.id);

const withGuests = (view: SessionView) => view.people.concat(view.guest_people ?? []);

export const personOf = (view: SessionView, id: string | null | undefined) =>
  withGuests(view).find((one) => one.id === id);

function ofPerson(view: SessionView, seats: readonly MediaParticipant[], id: string): Spot {
  const hall =
    inHall(personOf(view, id), seats) && seats.find((seat) => seat.room && sitsAt(view, id, seat));
  if (!hall) return spot(view, seatOf(seats, id), id);
  return spot(view, hall, null);
}

/** Who has the floor in this picture: its person, or somebody in the meeting room. */
export function floorHolder(view: SessionView, one: Spot): Person | undefined {
  const { person, room, seat, cutSite } = one;
  if (cutSite) return undefined;
  const holder = personOf(view, view.floor?.person);
  return holder &&
    (room ? holder.place === 'in_room' && sitsAt(view, holder.id, seat) : holder.id === person?.id)
    ? holder
    : undefined;
}

export const speaks = (view: SessionView, one: Spot): boolean =>
  !!floorHolder(view, one) || (one.seat?.speaking ?? false);

/** Somebody whose picture was pressed stays large for as long as they are here. */
function kept(view: SessionView, seats: readonly MediaParticipant[], key: string): Spot | null {
  if (key.endsWith(SCREEN)) {
    const sharing = seats.find((seat) => seat.screen);
    return sharing ? spot(view, sharing, null, true) : null;
  }
  const room = seats.find((seat) => seat.room && seat.identity === key);
  if (room) return spot(view, room, null);
  const person = personOf(view, key);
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
  const floor = view.floor?.person ?? null;
  const all = everybody(view, seats);
  const there = (one: Spot) => all.some((known) => known.key === one.key);
  // While nobody speaks: the chair, who in turn sees the meeting room or somebody else.
  const chair = view.chair && view.chair !== view.me ? ofPerson(view, seats, view.chair) : null;
  const somebodyElse = all.find((one) => !one.own && !one.cutSite);
  const idle = chair && there(chair) ? chair : (somebodyElse ?? all[0] ?? null);
  const talker = floor
    ? ofPerson(view, seats, floor)
    : speaking
      ? spot(view, speaking, null)
      : idle;
  const screen = shared ? spot(view, shared, null, true) : null;
  const large = kept(view, seats, pinned) ?? screen ?? talker;

  const wanted = [
    screen,
    talker,
    ...all.filter((one) => isGuestSpot(view, one)),
    all.find((one) => one.room),
    all.find((one) => one.own),
    chair && there(chair) ? chair : null,
    ...all.filter((one) => one.seat?.speaking),
    ...view.queue.map((id) => all.find((one) => one.key === id)),
    ...all.filter((one) => one.seat?.camera),
    ...all.filter((one) => one.person?.attendance !== 'dropped'),
    ...all,
  ].filter((one): one is Spot => !!one && one.key !== large?.key);
  const rest = [...new Map(wanted.map((one) => [one.key, one])).values()];
  // Where there are small tiles at all, every guest has one.
  const guestPlaces = rest.findLastIndex((one) => isGuestSpot(view, one)) + 1;
  const places = beside && Math.max(beside, guestPlaces);
  return { large, strip: rest.slice(0, places), others: Math.max(0, rest.length - places) };
}

function rank(view: SessionView, person: Person): number {
  if (person.id === view.chair) return 0;
  if (person.id === view.secretary) return 1;
  return view.guest_people?.includes(person) ? 2 : 3;
}

/**
 * Who is there: the meeting room as one picture, the leaders, the guests, then the list's own order.
 * Speaking or a broken connection moves nobody, so a face is found where it was.
 */
export function everybody(view: SessionView, seats: readonly MediaParticipant[]): Spot[] {
  const halls = seats.filter((seat) => seat.room).map((seat) => spot(view, seat, null));
  const cutSites = (view.sites ?? [])
    .filter((site) => site.cut_off_at)
    .map((cutSite) => ({ ...spot(view, null, null), key: cutSite.id, room: true, cutSite }));
  const online = (person: Person) =>
    person.attendance !== 'removed' &&
    (person.connected ||
      person.attendance === 'dropped' ||
      view.queue.includes(person.id) ||
      !!seatOf(seats, person.id));
  return [
    ...(halls.length || !hallCount(view) ? halls : [{ ...spot(view, null, null), room: true }]),
    ...cutSites,
    ...withGuests(view)
      .filter((person) => online(person) && !inHall(person, seats))
      .toSorted((a, b) => rank(view, a) - rank(view, b))
      .map((person) => ofPerson(view, seats, person.id)),
  ];
}

/** The number of columns that makes so many pictures largest in a box. */
export function columns(pictures: number, width: number, height: number): number {
  const size = (count: number) =>
    Math.min(width / count / 4, height / Math.ceil(pictures / count) / 3);
  let best = 1;
  for (let count = 2; count <= pictures; count++) if (size(count) > size(best)) best = count;
  return best;
}

type Standing = 'voted' | 'notVoted' | 'joined' | 'droppedNow' | 'checkedIn' | 'notCheckedIn';

/** What a small picture says beside the name; never how somebody voted. */
export function standing(view: SessionView, { person, cutSite }: Spot): Standing | '' {
  if (cutSite) return 'droppedNow';
  if (!person) return '';
  const { motion } = view;
  // Names are told to those who lead while the vote is open, and to all after it.
  const leads = view.my_roles.includes('chair') || view.my_roles.includes('secretary');
  if (leads && motion?.state === 'open' && person.votes && (motion.box || !motion.paper)) {
    const voters = motion.box?.voters ?? motion.ballots.map((one) => one.person);
    if (voters.includes(person.id)) return 'voted';
    return person.checked_in ? 'notVoted' : 'joined';
  }
  if (person.attendance === 'dropped') return 'droppedNow';
  if (view.stage !== 'roll_call' || view.guest_people?.includes(person)) return '';
  return person.attendance === 'present' ? 'checkedIn' : 'notCheckedIn';
}

/** A long name would cover a small tile. Its last words tell the sites apart. */
export function shortSiteName(name: string): string {
  const words = name.split(' ');
  return words.length > 3 ? `…${words.slice(-2).join(' ')}` : name;
}
