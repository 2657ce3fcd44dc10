/** The type of one step in NextSteps.svelte. */
import type { Snippet } from 'svelte';

export interface Step {
  label: string;
  help?: string;
  done: boolean;
  /** It is now somebody else's turn, so the red button moves on. */
  waits?: boolean;
  /** Why it cannot be done yet. */
  blocked?: string;
  /** Controls that do the step in place. They are told whether it is the next step. */
  controls?: Snippet<[boolean]>;
  act?: { label: string; href?: string; press?: () => void };
}

export const nextStep = (steps: readonly Step[]): Step | undefined =>
  steps.find((step) => !step.done && !step.waits && !step.blocked);
