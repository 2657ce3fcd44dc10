/** The demo's glosses and spoken lines. `Translation.svelte` loads them, and the strip reads them. */
import { get } from '$lib/api/client';
import { Resource } from '$lib/state/resource.svelte';

export const script = new Resource(() => get('/api/demo/script'));

export const linesOf = (sessionId: string) =>
  script.value?.lines.filter((line) => line.session_id === sessionId) ?? [];

/** The lines that the minutes quote are those with a gloss. The deputy's report is the first. */
export const quotedLines = (sessionId: string) =>
  linesOf(sessionId).filter(({ vi }) => script.value?.glosses[vi]);
