/** The control with which a member or a guest asks for the floor. It is offered at every stage. */
import Hand from '@lucide/svelte/icons/hand';
import { texts } from '$lib/i18n';
import { room } from '$texts/vi/room';
import { roomStage } from '$texts/vi/room-stage';
import type { Control } from '../stage/controls';

const t = texts(roomStage);

interface Turn {
  hasFloor: boolean;
  raised: boolean;
  /** In the queue, counted from 1. A guest is not told. */
  place?: number;
}

interface Actions {
  /** Whether a command still waits in the outbox. */
  pending: (command: string) => boolean;
  /** The server's refusal, as during a recess, tells the member why not. */
  give: (command: string) => void;
  /** Called for a press during the member's own turn. */
  onturn: () => void;
}

export function handControl(
  { hasFloor, raised, place }: Turn,
  { pending, give, onturn }: Actions,
): Control {
  const hand = { id: 'hand', icon: Hand, letter: 'Y' };
  if (hasFloor) {
    return { ...hand, label: t('turn'), state: t('turnState'), press: onturn };
  }
  const command = raised ? 'withdraw-floor' : 'ask-floor';
  const label = raised ? room.withdraw : room.speak;
  if (pending(command)) return { ...hand, label: t('sending'), press() {} };
  const state = place ? t('place', { place }) : undefined;
  return { ...hand, label, state, pressed: raised, press: () => give(command) };
}
