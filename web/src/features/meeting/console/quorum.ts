/** The quorum as the rail, the phone's header and the notice slot show it. */
import type { SessionView } from '$lib/api/types';

/** How many more members must be present; null before the roll call. */
export function shortfall({ stage, quorum }: SessionView): number | null {
  if (['draft', 'convened', 'waiting', 'open'].includes(stage)) return null;
  return Math.max(0, quorum.needed_now - quorum.present);
}
