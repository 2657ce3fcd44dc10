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

/**
 * Whoever has the floor switches the microphone on, and then ends their turn. `media` is null until
 * its code has arrived, and on a device in the meeting room (`here`).
 */
export function floorStep(
  media: MediaRoom | null,
  finishSpeaking: () => void,
  here = false,
): FootStep {
  const finish = { primary: true, button: t('finishSpeaking'), press: finishSpeaking };
  const wait = { status: t('stillYourFloor'), tone: 'wait' } as const;
  if (media?.cutOff) return { ...wait, ...finish };
  // An impatient press must not end the turn.
  if (!here && isConnecting(media)) {
    return { ...wait, button: t('microphoneConnecting'), waiting: true };
  }
  const step = { status: t('yourFloor'), tone: 'ok', ...finish } as const;
  if (media?.state !== 'on' || media.publisher.microphone) return step;
  const press = () => media.publisher.setMicrophone(true);
  return { ...step, button: t('turnOnMicrophone'), icon: 'mic', press };
}

/** A lasting outage does not count: the member may then want to give up the floor. */
function isConnecting(media: MediaRoom | null): boolean {
  if (!media) return true;
  if (media.state === 'joining') return (media.connection.missing ?? 'briefly') === 'briefly';
  return media.state === 'on' && media.publisher.status('microphone') === 'connecting';
}

/** How long the present turn has lasted, and how long it may. */
export function floorTime(live: LiveSession): string {
  const floor = live.view?.floor;
  if (!floor) return '';
  reactiveNow();
  const spent = duration((live.now() - Date.parse(floor.counted_from)) / 1000);
  return t('floorTime', { spent, limit: duration(floor.limit_seconds) });
}
