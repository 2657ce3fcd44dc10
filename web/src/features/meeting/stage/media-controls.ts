/** The controls of one's own microphone, camera and screen. */
import Mic from '@lucide/svelte/icons/mic';
import MicOff from '@lucide/svelte/icons/mic-off';
import MonitorUp from '@lucide/svelte/icons/monitor-up';
import Video from '@lucide/svelte/icons/video';
import VideoOff from '@lucide/svelte/icons/video-off';
import { texts } from '$lib/i18n';
import { blur } from '$lib/media/blur/choice.svelte';
import type { MediaRoom } from '$lib/media/room.svelte';
import { roomStage } from '$texts/vi/room-stage';
import type { Control } from './controls';

const t = texts(roomStage);

export function captureControls(media: MediaRoom | null): Control[] {
  const state = media?.state ?? 'off';
  const camera = !!media?.publisher.camera;
  // Without a connection the switch still decides whether the device keeps its owner's speech.
  const microphone = !!(state === 'lost'
    ? media?.publisher.microphoneOpen
    : media?.publisher.microphone);
  const none = state === 'elsewhere' || state === 'unable';
  const said = (on: boolean) =>
    t(state === 'on' ? (on ? 'on' : 'off') : none ? 'noneState' : 'waitState');
  const paused =
    state === 'on' && !camera && media?.publisher.paused && media.publisher.wanted.camera;
  const staysOff = state === 'lost' && !media?.publisher.wanted.camera;
  const blurring = blur.state === 'loading' && !!media?.publisher.wanted.camera;
  return [
    {
      id: 'microphone',
      label: t('microphone'),
      state: state === 'lost' ? t(microphone ? 'on' : 'off') : said(microphone),
      icon: microphone ? Mic : MicOff,
      pressed: microphone,
      letter: 'A',
      press: () => void media?.publisher.setMicrophone(!microphone),
    },
    {
      id: 'camera',
      label: t('camera'),
      state: paused
        ? t('pausedState')
        : blurring
          ? t('blurring')
          : staysOff
            ? t('off')
            : said(camera),
      icon: camera ? Video : VideoOff,
      pressed: camera,
      letter: 'V',
      press: () =>
        void media?.publisher.setCamera(state === 'lost' ? staysOff : !camera && !blurring),
    },
  ];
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
