/** Finds the meeting rooms that have not switched their microphone on since a recess. */
import { untrack } from 'svelte';
import type { SessionView } from '$lib/api/types';
import { texts } from '$lib/i18n';
import type { MediaParticipant } from '$lib/media/room.svelte';
import { Remembered } from '$lib/state/remembered.svelte';
import { roomStage } from '$texts/vi/room-stage';
import { siteOfSeat } from '../stage/layout';

const t = texts(roomStage);

/** Call it while a component is being made. The result gives the rooms' names. */
export function watchMutedHalls(view: () => SessionView, seats: () => MediaParticipant[]) {
  // The identities of those heard since the last recess; null before the first.
  const heard = new Remembered<string[] | null>(`halls-heard/${untrack(view).id}`, null, 'tab');
  const halls = () => seats().filter((seat) => seat.room);

  $effect(() => {
    const isRecess = view().stage === 'recess';
    const audible = halls().flatMap((seat) => (seat.microphone ? [seat.identity] : []));
    untrack(() => {
      const before = heard.value;
      const fresh = audible.filter((identity) => !before?.includes(identity));
      if (isRecess) heard.value = [];
      else if (before && fresh.length) heard.value = [...before, ...fresh];
    });
  });

  return (): string[] => {
    const known = heard.value;
    if (!known || view().stage === 'recess') return [];
    return halls()
      .filter((seat) => !known.includes(seat.identity))
      .map((seat) => siteOfSeat(view(), seat)?.name ?? t('roomPlate'));
  };
}
