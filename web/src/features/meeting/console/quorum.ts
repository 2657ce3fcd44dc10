/** The quorum as the rail, the phone's header and the notice slot show it. */
import type { SessionView } from '$lib/api/types';

/** How many more members must be present; null before the roll call, and while the view is stale. */
export function shortfall({ view, stale }: { view: SessionView; stale: boolean }): number | null {
  const { stage, quorum } = view;
  if (stale || ['draft', 'convened', 'waiting', 'open'].includes(stage)) return null;
  return Math.max(0, quorum.needed_now - quorum.present);
}
