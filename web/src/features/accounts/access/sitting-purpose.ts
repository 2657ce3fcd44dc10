/** The purpose that an officer stated for opening recordings, kept while they go on working. */
import { self } from '$lib/state/me.svelte';
import { Remembered } from '$lib/state/remembered.svelte';

/** A sitting ends with its tab, or after this long without opening a recording. */
const LONGEST_BREAK_MS = 2 * 3_600_000;

const stored = () =>
  new Remembered<{ purpose: string; usedAt: number } | null>(
    `purpose/${self.me?.account_id}`,
    null,
    'tab',
  );

/** Empty if the officer must be asked. */
export function sittingPurpose(): string {
  const last = stored().value;
  return last && Date.now() - last.usedAt < LONGEST_BREAK_MS ? last.purpose : '';
}

export function keepSittingPurpose(purpose: string) {
  stored().value = { purpose, usedAt: Date.now() };
}
