/** Whether an ended session still wants this member's answer to the upper committee. */
import { get } from '$lib/api/client';
import { resource } from '$lib/state/resource.svelte';
import { toCommittee } from './confirming';
import { markOf } from './current-action';
import { followed } from './followed.svelte';

const RETRY_MS = 5000;

/** Call it while a component is being made. */
export function confirmationOf(session: () => string) {
  // Asked for even after an answer, or the missing request would tell the server.
  const loaded = resource(() => get(`/api/sessions/${session()}/confirming`));
  loaded.poll(() => !!loaded.outage && RETRY_MS);
  return {
    loaded,
    /** The committee's page, if there is one to confirm on. */
    get page() {
      const page = loaded.value?.page;
      return page && { committee: page.committee, href: toCommittee(page.url, session()) };
    },
    get answered() {
      return followed().includes(markOf('answered', session()));
    },
  };
}
