/** What the footer of a member's or a guest's room says, and its one button. */
import { texts } from '$lib/i18n';
import type { MediaRoom } from '$lib/media/room.svelte';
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
  const step: FootStep = {
    status: t(media?.cutOff ? 'cutOff' : 'yourFloor'),
    tone: media?.cutOff ? 'warn' : 'ok',
    primary: true,
    button: t('finishSpeaking'),
    press: finishSpeaking,
  };
  if (media?.state !== 'on' || media.publisher.microphone) return step;
  const press = () => media.publisher.setMicrophone(true);
  return { ...step, button: t('turnOnMicrophone'), icon: 'mic', press };
}
