/** Notices when a speaker's sound does not get through, and sets `MediaRoom.cutOff`. */
import type { MediaRoom } from './room.svelte';

export const CHECK_MS = 500;
/** An engine reports to a sender every second. The browser notices a drop only after many more. */
export const CUT_OFF_MS = 3000;

/** Call it while a component is being made. `oncheck` runs every CHECK_MS while `speaks`. */
export function watchCutOff(
  media: MediaRoom,
  speaks: () => boolean,
  oncheck: (cutOff: boolean, sinceReportMs: number) => void,
): void {
  const open = $derived(speaks());
  let stalled = $state(false);
  const cutOff = $derived(open && (stalled || media.state === 'lost'));

  $effect(() => {
    media.store.set('cutOff', cutOff);
    return () => media.store.set('cutOff', false);
  });

  $effect(() => {
    if (!open) return;
    let [count, changed] = [0, Date.now()];
    async function check() {
      const received = await media.publisher.receivedBySender();
      // Without statistics, as while the microphone opens, nothing is claimed.
      if (received !== count || !received) [count, changed] = [received, Date.now()];
      const silence = Date.now() - changed;
      stalled = silence >= CUT_OFF_MS;
      oncheck(cutOff, silence);
    }
    const timer = setInterval(() => void check(), CHECK_MS);
    return () => {
      clearInterval(timer);
      stalled = false;
    };
  });
}
