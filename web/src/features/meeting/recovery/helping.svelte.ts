/** Helping a member back in from inside a session. */
import type { SessionView } from '$lib/api/types';
import { cell } from '$lib/state/cell.svelte';

/** The list of people opens the leader's form, which the session's page draws. */
export const helping = $state({ open: false });

/** Returns the id of a cell that the reader leads: the session's own, if its name is still that. */
export function ledCell(view: SessionView): string | undefined {
  const led = cell.all.filter(({ role }) => role !== 'member');
  return (led.find(({ name }) => name === view.cell_name) ?? led[0])?.id;
}
