/** The step after the password, kept so that a reload comes back to it. */
import type { FactorStep } from '$lib/api/types';

const KEY = 'factor-step';

export function keptStep(): FactorStep | null {
  try {
    return JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as FactorStep | null;
  } catch {
    return null;
  }
}

export function keepStep(step: FactorStep | null): void {
  if (step) sessionStorage.setItem(KEY, JSON.stringify(step));
  else sessionStorage.removeItem(KEY);
}
