import { expect, test } from 'vitest';
import type { MediaParticipant } from '$lib/media/room.svelte';
import { shownSpeaker } from '$features/meeting/guest/speaker';
import { scenes } from '../mock/scenes';

const seat = (person: string | null, more: object = {}) =>
  ({ person, room: person === null, ...more }) as MediaParticipant;
const withoutFloor = () => ({ ...scenes.guest, turn: null });

test('whoever has the floor is shown by name, even while somebody else is heard', () => {
  const seats = [seat('p09', { speaking: true }), seat('p02')];
  expect(shownSpeaker(scenes.guest, seats)).toMatchObject({
    seat: seats[1],
    name: 'Quàng Văn Thịnh',
  });
});

test('a speaker without a device is shown in the hall while the hall is heard', () => {
  const hall = seat(null, { speaking: true });
  expect(shownSpeaker(scenes.guest, [hall]).seat).toBe(hall);
  expect(shownSpeaker(scenes.guest, [seat(null)]).seat).toBeUndefined();
});

test('while nobody speaks the chair is shown, and not a camera without a name', () => {
  const seats = [seat('p09', { camera: {} }), seat('p01')];
  expect(shownSpeaker(withoutFloor(), seats)).toMatchObject({
    name: 'Lò Văn Chung',
    role: 'chủ trì',
  });
});
