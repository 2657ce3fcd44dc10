/** The type of one step in NextSteps.svelte. */
export interface Step {
  label: string;
  help?: string;
  done: boolean;
  /** Missing while an earlier step must come first. */
  act?: { label: string; href?: string; press?: () => void };
}
