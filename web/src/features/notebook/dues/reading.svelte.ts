/** The console's step of reading out the dues and noting them in the minutes. */
import { get } from '$lib/api/client';
import type { Act, SessionView } from '$lib/api/types';
import { resource } from '$lib/state/resource.svelte';
import { isSecret } from '$features/session/types';

const isUnread = (view: SessionView) =>
  view.may.includes('note') && !view.notes.some(({ kind }) => kind === 'information');

/** The step is due under the item that names dues; without one, before the agenda is approved. */
function duesAct(view: SessionView, text: string): Act | null {
  const item = view.items.find(
    ({ item }) => item.title.toLowerCase().includes('đảng phí') && !isSecret(view, item.id),
  )?.item.id;
  const due = item ? view.stage === 'items' && view.current_item === item : view.stage === 'agenda';
  if (!due || !isUnread(view)) return null;
  const body = { item: item ?? null, text, kind: 'information' };
  return { code: 'note_dues', command: 'note', body, params: { text } };
}

/** Loads the sentence before it is due, so that the bar never offers the following step first. */
export function duesReading(view: () => SessionView): { readonly act: Act | null } {
  const session = $derived(isUnread(view()) ? view().id : null);
  const reading = resource(() => (session ? get(`/api/sessions/${session}/dues`) : null));
  const act = $derived(duesAct(view(), reading.value?.sentence ?? ''));
  const due = $derived(!!act);
  reading.poll(() => due && 15_000);
  return {
    get act() {
      return reading.value?.sentence ? act : null;
    },
  };
}
