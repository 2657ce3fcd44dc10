/** Full screen for the whole page, so that the ballot and the main action stay in it. */
import Maximize from '@lucide/svelte/icons/maximize';
import { on } from 'svelte/events';
import { createSubscriber } from 'svelte/reactivity';
import { texts } from '$lib/i18n';
import { roomStage } from '$texts/vi/room-stage';
import type { Control } from './controls';

const subscribe = createSubscriber((update) => on(document, 'fullscreenchange', update));

export const fullScreen = {
  get offered(): boolean {
    return !!document.fullscreenEnabled;
  },
  get on(): boolean {
    subscribe();
    return !!document.fullscreenElement;
  },
  toggle() {
    if (document.fullscreenElement) void document.exitFullscreen();
    else document.documentElement.requestFullscreen().catch(() => {});
  },
};

export const fullScreenControl = (): Control | false =>
  fullScreen.offered && {
    id: 'full-screen',
    label: texts(roomStage)('fullScreen'),
    icon: Maximize,
    pressed: fullScreen.on,
    letter: 'L',
    group: 'view',
    rare: true,
    press: fullScreen.toggle,
  };
