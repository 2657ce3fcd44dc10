/** The marks on the sheet of hands, which this tab keeps until the log has them. */
import type { Choice, Motion, SessionView } from '$lib/api/types';
import { Remembered } from '$lib/state/remembered.svelte';
import type { Hand, Marks } from '$features/session/console/marks';

interface KeptHands {
  /** The choice for the whole room. */
  all?: Choice;
  marks: Marks<Hand>;
}

export const keptHands = (view: SessionView, { id, attempt }: Motion) =>
  new Remembered<KeptHands>(`hands:${view.id}:${id}:${attempt}`, { marks: {} }, 'tab');
