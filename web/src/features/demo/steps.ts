/**
 * What a step of a tour is, and the steps that several roles meet.
 *
 * A step is derived from the session and from what is on the screen. Nothing counts presses, so the
 * strip stays right after a reload or a detour.
 */
import type { SessionView } from '$lib/api/types';
import { findVisible, shows } from './screen.svelte';
import type { Role, TextKey } from './tour';

export type StepName<Key = TextKey> = Key extends `step.${infer Name}` ? Name : never;

export interface Step {
  name: StepName;
  /** Its place among the role's steps; 0 for a detour. */
  number: number;
  /** The CSS selector of the button to press. Without it, the visitor waits or chooses. */
  button?: string;
  /** The demo presses the button for the visitor. */
  isRoutine?: boolean;
  /** Somebody speaks, and the visitor is asked to listen. */
  isSpoken?: boolean;
}

export const STEP_COUNT: Record<Role, number> = { chair: 7, member: 6, officer: 5 };

export const DIALOG = 'dialog[open]';
export const BAR_BUTTON = '.bar .acts .primary';
export const STRIP_LINK = '[data-step] a.named';
export const OFFICER_LINK = '[data-tour-role="officer"]';

export const step = (number: number, name: StepName, button?: string): Step => ({
  number,
  name,
  button,
});

export const routineStep = (number: number, name: StepName, button: string): Step => ({
  ...step(number, name, button),
  isRoutine: true,
});

export const spokenStep = (number: number, name: StepName): Step => ({
  ...step(number, name),
  isSpoken: true,
});

export const isFilled = (selector: string) =>
  !!document.querySelector<HTMLInputElement>(selector)?.value;

/** The step that any role can meet: the second factor is asked for again. */
export function factorStep(): Step | null {
  const code = `${DIALOG} input[autocomplete="one-time-code"]`;
  if (!shows(code)) return null;
  return isFilled(code)
    ? step(0, 'codeFilled', `${DIALOG} form .primary`)
    : step(0, 'code', `${DIALOG} form .quiet`);
}

export function ballotStep(number: number, view: SessionView): Step | null {
  const begin = `${DIALOG} .begin .primary`;
  const choice = `${DIALOG} .option`;
  const back = `${DIALOG} .foot .gap ~ .primary`;
  if (shows(begin)) return step(number, 'readBallot', begin);
  if (shows(`${choice}.on`)) return step(number, 'send', `${DIALOG} .send .primary`);
  if (shows(choice)) return step(number, 'choose');
  if (shows(`${DIALOG} .vote`)) return step(number, 'loading');
  if (shows(back)) return step(number, 'receipt', back);
  const isBallot =
    view.motion?.state === 'open' && findVisible(DIALOG)?.ariaLabel === view.motion.text;
  return isBallot ? step(number, 'loading') : null;
}

/** The numbers and names that the steps' sentences use. */
export const factsOf = ({ quorum, motion, floor, people }: SessionView) => ({
  present: quorum.present,
  base: quorum.base,
  needed: motion?.needed ?? quorum.needed_half,
  cast: motion?.cast ?? 0,
  approve: motion?.approve ?? 0,
  disapprove: motion?.disapprove ?? 0,
  speaker: people.find(({ id }) => id === floor?.person)?.name ?? '',
});
