/** A session as a projector sees it: polled, the same for everybody, and without commands. */
import type { components } from '$lib/api/schema';
import type { SessionView } from '$lib/api/types';
import { resource } from '$lib/state/resource.svelte';
import { LiveSession } from '$features/session/protocol/live.svelte';

const POLL_MS = 1500;

/** It has no socket, so it learns the server's clock from the polled views. */
class ProjectedSession extends LiveSession {
  #clockOffset = 0;

  show(view: SessionView) {
    this.#clockOffset = Date.parse(view.now) - Date.now();
    this.view = view;
  }

  override now(): number {
    return Date.now() + this.#clockOffset;
  }
}

/** Call while a component is created. The session never connects, so it counts as nobody's device. */
export function projected(
  session: string,
  load: (known: number | null) => Promise<components['schemas']['Projection']>,
) {
  const live = new ProjectedSession(session, '');
  let known: number | null = null;
  const polled = resource(() => load(known)).poll(POLL_MS, { whileHidden: true });
  $effect(() => {
    if (!polled.value?.view) return;
    known = polled.value.seq;
    live.show(polled.value.view);
  });
  return { live, polled };
}
