/** Presses the button of a routine step for the visitor, after time to read the strip. */

const READING_MS = 2000;
/** If the step is still there this long after the demo's press, it is left to the visitor. */
const OUTCOME_MS = 3000;
const TAKING_OVER = ['pointerdown', 'keydown', 'wheel'] as const;

export interface RoutinePress {
  /** Names the step and its button. The demo presses each once. */
  key: string;
  button: HTMLElement;
}

export class Routine {
  #left = $state.raw<string[]>([]);

  /** `due` returns the routine press that the screen offers now. */
  constructor(due: () => RoutinePress | undefined) {
    const key = $derived(due()?.key);
    $effect(() => {
      const pressKey = key;
      if (!pressKey || this.isLeftToVisitor(pressKey)) return;
      const leave = () => (this.#left = [...this.#left, pressKey]);
      const timer = setTimeout(() => {
        due()?.button.click();
        setTimeout(leave, OUTCOME_MS);
      }, READING_MS);
      // A visitor who scrolls, types or presses meanwhile wants to do the step in their own time.
      for (const event of TAKING_OVER) addEventListener(event, leave);
      return () => {
        clearTimeout(timer);
        for (const event of TAKING_OVER) removeEventListener(event, leave);
      };
    });
  }

  isLeftToVisitor(key: string): boolean {
    return this.#left.includes(key);
  }
}
