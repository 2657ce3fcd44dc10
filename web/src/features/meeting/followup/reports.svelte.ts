/** Loads the members' reports on earlier tasks. They are not in the log, and guests get none. */
import { get } from '$lib/api/client';
import { self } from '$lib/state/me.svelte';
import { resource } from '$lib/state/resource.svelte';

export function taskReports(session: () => string | null) {
  const id = $derived(self.me?.member_id ? session() : null);
  return resource(() => (id ? get(`/api/sessions/${id}/task-reports`) : null)).poll(60_000);
}
