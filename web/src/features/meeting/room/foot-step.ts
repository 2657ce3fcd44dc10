/** What the footer of a member's or a guest's room says, and its one button. */
import { texts } from '$lib/i18n';
import { duration } from '$lib/i18n/format';
import type { MediaRoom } from '$lib/media/room.svelte';
import { reactiveNow } from '$lib/state/clock.svelte';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { room } from '$texts/vi/room';

const t = texts(room);

export interface FootStep {
  /** Without a status there is no footer. */
  status: string;
  tone?: 'ok' | 'wait' | 'warn';
  button?: string;
  /** The button is red: it is what the person does now. */
  primary?: boolean;
  icon?: 'check' | 'mic';
  waiting?: boolean;
  press?: () => void;
}

/** Whoever has the floor switches the microphone on, and then ends their turn. */
export function floorStep(media: MediaRoom | null, finishSpeaking: () => void): FootStep {
  const isConnecting = media?.publisher.status('microphone') === 'connecting';
  const mustWait = media?.cutOff || isConnecting;
  const step: FootStep = {
    status: t(mustWait ? 'stillYourFloor' : 'yourFloor'),
    tone: mustWait ? 'wait' : 'ok',
    primary: true,
    button: t('finishSpeaking'),
    press: finishSpeaking,
  };
  if (media?.state !== 'on' || media.publisher.microphone) return step;
  // An impatient second press must not end the turn.
  if (isConnecting) return { ...step, button: t('microphoneConnecting'), waiting: true };
  const press = () => media.publisher.setMicrophone(true);
  return { ...step, button: t('turnOnMicrophone'), icon: 'mic', press };
}

/** How long the present turn has lasted, and how long it may. */
export function floorTime(live: LiveSession): string {
  const floor = live.view?.floor;
  if (!floor) return '';
  reactiveNow();
  const spent = duration((live.now() - Date.parse(floor.counted_from)) / 1000);
  return t('floorTime', { spent, limit: duration(floor.limit_seconds) });
}
