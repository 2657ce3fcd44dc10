/** Erases key parts from any page. A device that never held one does not load the code for it. */
import { Remembered } from '$lib/state/remembered.svelte';

export const heldParts = () => new Remembered('key-parts', false);

async function withParts(act: (parts: typeof import('./parts')) => Promise<unknown>) {
  // What fails is tried again at the next visit.
  if (heldParts().value) await import('./parts').then(act).catch(() => {});
}

export const eraseAtVisit = (account: string | undefined) =>
  withParts((parts) => parts.eraseStaleParts(account));

export const eraseAtSignOut = () => withParts((parts) => parts.eraseAllParts());
