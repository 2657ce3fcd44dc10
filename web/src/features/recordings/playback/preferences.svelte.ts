/** The player's switches, which this browser remembers. */
import { Remembered } from '$lib/state/remembered.svelte';

export const preferences = {
  captions: new Remembered('player/captions', false),
  skipsSilence: new Remembered('player/skips-silence', false),
};
