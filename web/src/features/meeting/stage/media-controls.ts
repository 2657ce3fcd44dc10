/** The controls of one's own microphone, camera and screen. */
import Mic from '@lucide/svelte/icons/mic';
import MicOff from '@lucide/svelte/icons/mic-off';
import MonitorUp from '@lucide/svelte/icons/monitor-up';
import Video from '@lucide/svelte/icons/video';
import VideoOff from '@lucide/svelte/icons/video-off';
import { texts } from '$lib/i18n';
import { blur } from '$lib/media/blur/choice.svelte';
import type { Source } from '$lib/media/machine';
import type { MediaRoom } from '$lib/media/room.svelte';
import { roomStage } from '$texts/vi/room-stage';
import type { Control } from './controls';

const t = texts(roomStage);

const STATUS_TEXTS = {
  on: 'on',
  off: 'off',
  connecting: 'waitState',
  paused: 'pausedState',
  interrupted: 'interruptedState',
  unavailable: 'noneState',
} as const;
const LOOKS = {
  microphone: { on: Mic, off: MicOff, letter: 'A' },
  camera: { on: Video, off: VideoOff, letter: 'V' },
};

/** A press reverses what the member wants, so one press always switches off. */
function captureControl(media: MediaRoom | null, source: Source): Control {
  const status = media?.publisher.status(source) ?? 'connecting';
  const wanted = !!media?.publisher.wanted[source];
  const open = wanted && (status === 'on' || status === 'connecting');
  const blurring = open && source === 'camera' && blur.state === 'loading';
  const { on, off, letter } = LOOKS[source];
  return {
    id: source,
    label: t(source),
    state: t(blurring ? 'blurring' : STATUS_TEXTS[status]),
    icon: open ? on : off,
    pressed: wanted,
    warn: wanted && status !== 'on',
    letter,
    press: () => void media?.publisher.press(source, !wanted),
  };
}

export function captureControls(media: MediaRoom | null): Control[] {
  return [captureControl(media, 'microphone'), captureControl(media, 'camera')];
}

/** None where the browser cannot share a screen, as on phones. */
export function shareControls(media: MediaRoom | null): Control[] {
  if (media?.state !== 'on' || !navigator.mediaDevices?.getDisplayMedia) return [];
  const { sharing } = media.publisher;
  return [
    {
      id: 'share',
      label: t('share'),
      state: sharing ? t('on') : undefined,
      icon: MonitorUp,
      pressed: sharing,
      letter: 'S',
      press: () => void media.publisher.share(!sharing),
    },
  ];
}
