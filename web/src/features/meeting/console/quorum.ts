/** The quorum as the rail, the phone's header and the notice slot show it. */
import type { SessionView } from '$lib/api/types';

/** How many more members must be present; null before the roll call, and without a connection. */
export function shortfall({ view, lost }: { view: SessionView; lost: boolean }): number | null {
  const { stage, quorum } = view;
  if (lost || ['draft', 'convened', 'waiting', 'open'].includes(stage)) return null;
  return Math.max(0, quorum.needed_now - quorum.present);
}
