/** Holds a download back until it no longer delays the sound. */
import type { MediaRoom } from '$lib/media/room.svelte';

/** Media code that takes longer shows a line so thin that a download would delay connecting too. */
const THIN_AFTER_MS = 2000;
/** Documents and the way out must come even if the sound never does. */
const LONGEST_MS = 45_000;

/** Call it while a component is being made. `media` is null until its code has arrived. */
export function afterSound(
  media: () => Pick<MediaRoom, 'state'> | null,
  withoutMedia: boolean,
): Promise<void> {
  if (withoutMedia) return Promise.resolve();
  const begun = Date.now();
  let thin: boolean | undefined;
  return new Promise((resolve) => {
    $effect(() => {
      const timer = setTimeout(resolve, LONGEST_MS);
      return () => clearTimeout(timer);
    });
    $effect(() => {
      const room = media();
      if (!room) return;
      thin ??= Date.now() - begun > THIN_AFTER_MS;
      if (!thin || room.state !== 'joining') resolve();
    });
  });
}
