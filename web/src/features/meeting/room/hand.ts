/** The control with which a member asks for the floor. It is offered at every stage. */
import Hand from '@lucide/svelte/icons/hand';
import type { SessionView } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { room } from '$texts/vi/room';
import { roomStage } from '$texts/vi/room-stage';
import type { Control } from '../stage/controls';

const t = texts(roomStage);

interface Actions {
  /** Whether a command still waits in the outbox. */
  pending: (command: string) => boolean;
  /** The server's refusal, as during a recess, tells the member why not. */
  give: (command: string) => void;
  /** Called for a press during the member's own turn. */
  onturn: () => void;
}

export function handControl(view: SessionView, { pending, give, onturn }: Actions): Control {
  const hand = { id: 'hand', icon: Hand, letter: 'Y' };
  if (view.me && view.floor?.person === view.me) {
    return { ...hand, label: t('turn'), state: t('turnState'), press: onturn };
  }
  const place = view.queue.indexOf(view.me ?? '') + 1;
  const command = place ? 'withdraw-floor' : 'ask-floor';
  const label = place ? room.withdraw : room.speak;
  if (pending(command)) return { ...hand, label: t('sending'), press() {} };
  const state = place ? t('place', { place }) : undefined;
  return { ...hand, label, state, pressed: place > 0, press: () => give(command) };
}
