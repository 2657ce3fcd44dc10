import { describe, expect, it } from 'vitest';
import type { SessionView } from '../src/lib/api/types';
import type { MediaParticipant } from '../src/lib/media/room.svelte';
import { contentOf } from '../src/features/meeting/stage/content';
import {
  everybody,
  floorHolder,
  hallCount,
  layout,
  shortSiteName,
  standing,
} from '../src/features/meeting/stage/layout';
import { baseView, crowdedView, resultView, votingView } from './views';

const seat = (person: string | null, more: Partial<MediaParticipant> = {}): MediaParticipant => ({
  identity: `${person ?? 'room'}.x`,
  person,
  room: person === null,
  name: person ?? 'room',
  camera: null,
  screen: null,
  paused: [],
  microphone: true,
  speaking: false,
  own: false,
  ...more,
});

describe('the stage', () => {
  const keys = (spots: readonly { key: string }[]) => spots.map((one) => one.key);

  it('shows the holder of the floor large, then the meeting room and oneself', () => {
    const seats = [seat('p03'), seat('p02'), seat('p01', { own: true }), seat(null)];
    const { large, strip } = layout({ ...baseView(), me: 'p01' }, seats, 3);
    expect(large?.key).toBe('p02');
    expect(keys(strip)).toEqual(['room.x', 'p01', 'p03']);
  });

  it("shows the meeting room's picture for a speaker who sits in it", () => {
    const view = baseView();
    const { id } = view.people.find((one) => one.place === 'in_room')!;
    const speaks = { ...view, floor: { ...view.floor!, person: id } };
    const { large } = layout(speaks, [seat(null), seat('p03')]);
    expect([large?.key, floorHolder(speaks, large!)?.id]).toEqual(['room.x', id]);
  });

  it('keeps a tile for a site without a link, and gives it no speaker', () => {
    const base = baseView();
    const { id } = base.people.find((one) => one.place === 'in_room')!;
    const site = { teller: null, devices: [], unreached: [] };
    const sites = [
      { ...site, id: 'main', name: 'Main', people: [id], cut_off: false, cut_off_at: null },
      { ...site, id: 's1', name: 'School', people: [], cut_off: true, cut_off_at: base.starts_at },
    ];
    const view = { ...base, sites, floor: { ...base.floor!, person: id } };
    const rooms = everybody(view, [seat(null)]).filter((one) => one.room);
    expect(keys(rooms)).toEqual(['room.x', 's1']);
    expect(rooms.map((one) => standing(view, one))).toEqual(['', 'droppedNow']);
    expect(rooms.map((one) => floorHolder(view, one)?.id)).toEqual([id, undefined]);
  });

  it("counts only the main room's members on its tile when it has no device", () => {
    const base = baseView();
    const people = base.people
      .slice(0, 7)
      .map((one) => ({ ...one, place: 'in_room' as const, attendance: 'present' as const }));
    const ids = people.map(({ id }) => id);
    const site = { teller: null, devices: [], unreached: [], cut_off: false, cut_off_at: null };
    const sites = [
      { ...site, id: 'main', name: 'Main', people: ids.slice(0, 3) },
      { ...site, id: 's1', name: 'School', people: ids.slice(3) },
    ];
    expect(hallCount({ ...base, people, sites })).toBe(3);
    expect(hallCount({ ...base, people, sites: [] })).toBe(7);
  });

  it('says during a vote that a connected member is not checked in', () => {
    const view = votingView();
    const spot = everybody(view, []).find(({ key }) => key === 'p11')!;
    const person = { ...spot.person!, attendance: 'absent' as const, checked_in: false };
    expect(standing(view, { ...spot, person })).toBe('joined');
  });

  it('shows one person once, however many devices they have', () => {
    const picture = {} as MediaParticipant['camera'];
    const seats = [seat('p03'), seat('p02'), seat('p02', { identity: 'p02.y', camera: picture })];
    const { large, strip } = layout(baseView(), seats);
    expect(large?.seat?.camera).toBe(picture);
    expect(keys(strip).filter((key) => key === 'p02')).toEqual([]);
  });

  it('gives a shared screen the large place, and keeps who speaks beside it', () => {
    const screen = {} as MediaParticipant['screen'];
    const seats = [seat('p02'), seat('p07', { screen })];
    const { large, strip } = layout(baseView(), seats, 3);
    expect(large?.screen).toBe(true);
    expect(keys(strip)).toContain('p02');
  });

  it('keeps a pressed picture large while that person is here, and who speaks beside it', () => {
    const seats = [seat('p02', { speaking: true }), seat('p03')];
    const { large, strip } = layout(baseView(), seats, 3, 'p03');
    expect(large?.key).toBe('p03');
    expect(keys(strip)).toContain('p02');
    // Somebody who has gone leaves the place to whoever speaks.
    expect(layout(baseView(), seats, 3, 'p17').large?.key).toBe('p02');
  });

  it('shows only who is there, the hall as one, and speaking or a broken line moves nobody', () => {
    const view = baseView();
    const places = keys(everybody(view, [seat(null), seat('p08')]));
    expect(places.slice(0, 3)).toEqual(['room.x', 'p01', 'p07']);
    const shown = view.people.filter((one) => places.includes(one.id));
    expect(shown.map((one) => one.place)).not.toContain('in_room');
    expect(shown.filter((one) => !one.connected && one.attendance !== 'dropped')).toEqual([]);
    const online = view.people.filter((one) => one.connected && one.place === 'remote');
    expect(shown).toEqual(expect.arrayContaining(online));
    const later = {
      ...view,
      people: view.people.map((one) =>
        one.id === 'p08' ? { ...one, attendance: 'dropped' as const, connected: false } : one,
      ),
    };
    expect(keys(everybody(later, [seat(null), seat('p02', { speaking: true })]))).toEqual(places);
  });

  it('tells the chair who has voted, never what, and tells a member neither', () => {
    const view = votingView();
    const words = (viewer: SessionView) =>
      Object.fromEntries(everybody(viewer, []).map((one) => [one.key, standing(viewer, one)]));
    const told = words(view);
    expect([told.p10, told.p11]).toEqual(['voted', 'notVoted']);
    const member = words({ ...view, my_roles: ['official'] });
    expect(Object.values(member)).not.toContain('voted');
    expect(Object.values(member)).not.toContain('notVoted');
  });
});

describe('an announced result', () => {
  const front = (view: SessionView) => contentOf(view)?.front;

  it('comes to the front although an earlier speaker still has the floor', () => {
    expect(front({ ...resultView(), floor: baseView().floor, queue: ['p03'] })).toBe(true);
  });

  it('gives way to the next speaker, and does not come back between two speakers', () => {
    const view = crowdedView();
    const turn = { person: 'p02', item_id: null, began_at: view.now, ended_at: view.now };
    expect(front(view)).toBe(false);
    expect(front({ ...view, floor: null, contributions: [turn] })).toBe(false);
  });
});

it('shortens only a long name of a site', () => {
  expect(shortSiteName('Điểm trường bản Huổi Khoang')).toBe('…Huổi Khoang');
  expect(shortSiteName('Trạm kiểm lâm')).toBe('Trạm kiểm lâm');
});
