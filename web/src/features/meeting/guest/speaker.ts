/** Chooses whose picture a guest sees large. A guest is told only some people's names. */
import type { GuestScreen } from '$lib/api/types';
import { texts } from '$lib/i18n';
import type { MediaParticipant } from '$lib/media/room.svelte';
import { guestPage } from '$texts/vi/guest-page';
import { roomStage } from '$texts/vi/room-stage';

const t = texts(guestPage);
const stageText = texts(roomStage);

export interface ShownSpeaker {
  /** Undefined for somebody who sends no media, such as a caller. */
  seat: MediaParticipant | undefined;
  name: string;
  /** Follows the name on the plate. */
  role?: string;
  /** Why they are shown, if they speak. */
  reason: string;
}

export function nameOf(screen: GuestScreen, seat: MediaParticipant): string {
  if (seat.own) return screen.name;
  if (seat.room) return stageText('roomPlate');
  return screen.names[seat.person ?? ''] ?? t('somebody');
}

/** Whoever has the floor, else whoever is heard, else the chair. */
export function shownSpeaker(
  screen: GuestScreen,
  seats: readonly MediaParticipant[],
): ShownSpeaker {
  const others = seats.filter((seat) => !seat.own);

  function shownPerson(person: string, reason: string): ShownSpeaker {
    const devices = seats.filter((seat) => seat.person === person);
    const seat = devices.find(({ camera }) => camera) ?? devices[0];
    return { seat, name: screen.names[person] ?? t('somebody'), reason };
  }

  const floorHolder = screen.turn?.floor?.person;
  const heard = others.find((seat) => seat.speaking);
  const hall = others.find((seat) => seat.room);
  if (floorHolder) {
    const holder = shownPerson(floorHolder, stageText('onFloor'));
    // Somebody without a device may sit in the hall, but may also be on the telephone.
    return holder.seat || !hall?.speaking ? holder : { ...holder, seat: hall };
  }
  if (heard) return { seat: heard, name: nameOf(screen, heard), reason: stageText('speaking') };
  const chair = shownPerson(screen.chair ?? '', '');
  if (!chair.seat && hall) return { seat: hall, name: nameOf(screen, hall), reason: '' };
  return { ...chair, role: stageText('chairRole') };
}
