/** How large papers and draft resolutions are drawn. One choice for the device. */
import { Remembered } from '../state/remembered.svelte';

const REMS = [1.25, 1.5, 1.875, 2.25];
const chosen = new Remembered('text-size', 0);

export const textSize = {
  steps: REMS.length,
  /** From 1. */
  get step() {
    return REMS[chosen.value] ? chosen.value + 1 : 1;
  },
  /** A value for `font-size`. */
  get rem() {
    return `${REMS[this.step - 1]}rem`;
  },
  /** One step larger; after the largest, the smallest. */
  next() {
    chosen.value = this.step % REMS.length;
  },
};
