/** The demo's glosses and spoken lines. `Translation.svelte` loads them, and the strip reads them. */
import { get } from '$lib/api/client';
import { Resource } from '$lib/state/resource.svelte';

export const script = new Resource(() => get('/api/demo/script'));

export const linesOf = (sessionId: string) =>
  script.value?.lines.filter((line) => line.session_id === sessionId) ?? [];

/** The deputy's report is the first line that the minutes quote, and so the first with a gloss. */
export const reportLine = (sessionId: string) =>
  linesOf(sessionId).find(({ vi }) => script.value?.glosses[vi]);
