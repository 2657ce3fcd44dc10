/** The home page's actions that this member has followed. Kept on the device only: the cell's
 *  server is not to learn who went to the committee's page. */
import { self } from '$lib/state/me.svelte';
import { Remembered } from '$lib/state/remembered.svelte';

const KEPT = 20;
const KEY = 'actions-followed';
const marks = new Remembered<Record<string, string[]>>(KEY, {});
// The way back from the committee's page opens in another tab.
addEventListener('storage', ({ key }) => key === KEY && marks.refresh());
const account = () => self.me?.account_id ?? '';

export const followed = (): string[] => marks.value[account()] ?? [];

export function markFollowed(mark: string) {
  const others = followed().filter((one) => one !== mark);
  marks.value = { ...marks.value, [account()]: [...others, mark].slice(-KEPT) };
}
