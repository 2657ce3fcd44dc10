/** Whether this member has opened a session's draft resolutions as they are now, on this device. */
import { self } from '$lib/state/me.svelte';
import { Remembered } from '$lib/state/remembered.svelte';
import type { PreparedDraft } from './drafts';

const KEPT = 20;
const marks = new Remembered<string[]>('drafts-read', []);
const markOf = (draft: PreparedDraft) => `${self.me?.account_id}/${draft.item_id}/${draft.version}`;

export const isUnread = (draft: PreparedDraft): boolean =>
  !!draft.text && !marks.value.includes(markOf(draft));

export function markRead(drafts: readonly PreparedDraft[]) {
  const more = drafts.filter(isUnread).map(markOf);
  if (more.length) marks.value = [...marks.value, ...more].slice(-KEPT);
}
