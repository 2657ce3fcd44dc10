/** Turns the bar's acts, the stage's offer and this device's remedies into the bar's buttons. */
import type { Act } from '$lib/api/types';
import { go } from '$lib/browser/router.svelte';
import type { MediaRoom } from '$lib/media/room.svelte';
import { t } from '$texts/vi/chair';
import type { ConsoleController } from '$features/session/console/controller.svelte';
import type { Bar } from './bar';
import { labelsOf } from './labels';

export interface Choice {
  button: string;
  /** What a press does. Two choices with the same meaning are the same button. */
  meaning: string;
  press: () => void;
  /** Why it cannot be pressed now. */
  blocked?: string;
  isRed?: boolean;
  /** It is the session's lawful step, whatever is due before it. */
  isStep?: boolean;
}

type Places = [Choice | undefined, Choice | undefined, Choice | undefined];

/** Returns the buttons of the left, the middle and the right place. */
export function choicesOf(
  controller: ConsoleController,
  bar: Bar,
  media: MediaRoom | null,
): Places {
  const [left, middle, right] = bar.places.map((act) => act && choiceOf(controller, bar, act));
  const { offer } = controller;
  if (!offer) {
    return [left, remedyOf(controller, bar, media) ?? middle, right];
  }
  const { button, press, blocked, other } = offer;
  const record = { button, press, blocked, meaning: 'record names', isRed: true };
  const discard = other && { ...other, meaning: 'discard names' };
  if (!right?.isStep) {
    return [undefined, discard, record];
  }
  return [discard, record, { ...right, isRed: false, blocked: t('step.record_first') }];
}

function choiceOf(controller: ConsoleController, bar: Bar, act: Act): Choice {
  const { next } = controller.view;
  const isStep = act === next.act;
  const isMain = act === bar.main;
  const ownBlock = isMain ? bar.blocked : null;
  const commands = [act, ...(act.then ?? [])].map(({ code, body }) => [code, body]);
  return {
    button: labelsOf(controller, act).button,
    meaning: JSON.stringify(commands),
    press: () => controller.press(act),
    blocked: (isStep ? next.blocked : ownBlock)?.reason,
    isRed: isMain && !act.code.startsWith('change_'),
    isStep,
  };
}

/** Returns what lifts the step's block from this page, if anything does. */
function remedyOf(
  controller: ConsoleController,
  bar: Bar,
  media: MediaRoom | null,
): Choice | undefined {
  const { view } = controller;
  if (!bar.blocked || bar.main !== view.next.act) {
    return undefined;
  }
  const { code } = bar.blocked;
  if (code === 'roster_changed') {
    return remedy(t('step.prepare'), () => go(`/phien/${view.id}`));
  }
  if (!media) {
    return undefined;
  }
  const isSilent = ['on', 'lost'].includes(media.state) && !media.publisher.microphone;
  if (controller.chairs && isSilent && code === 'voice_not_recorded') {
    return remedy(t('step.sound'), () => void media.publisher.setMicrophone(true));
  }
  const speaks = (view.floor?.person ?? view.chair) === view.me;
  if (speaks && code === 'voice_not_recorded') {
    return remedy(t('step.sound_again'), () => void restartMicrophone(media));
  }
  return undefined;
}

function remedy(button: string, press: () => void): Choice {
  return { button, meaning: button, press };
}

async function restartMicrophone(media: MediaRoom): Promise<void> {
  await media.publisher.setMicrophone(false);
  await media.publisher.setMicrophone(true);
}
