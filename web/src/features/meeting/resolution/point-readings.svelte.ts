/** What the server reads in the points of a draft while it is typed. */
import { untrack } from 'svelte';
import { post } from '$lib/api/client';
import type { components } from '$lib/api/schema';
import { resource, type Resource } from '$lib/state/resource.svelte';
import type { EditedText } from '$features/session/draft/editing';
import { filled } from './restructuring';

export type PointReading = components['schemas']['PointReading'];
type PointReadings = components['schemas']['PointReadings'];

const TYPING_PAUSE_MS = 500;

/** Asks again after each pause in the typing, while the component lives. */
export function pointReadings(session: string, typed: () => EditedText): Resource<PointReadings> {
  let text = $state.raw(untrack(() => filled(typed())));
  let isFirst = true;
  $effect(() => {
    const latest = filled(typed());
    if (isFirst) {
      isFirst = false;
      return;
    }
    const timer = setTimeout(() => (text = latest), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  });
  return resource(() => post(`/api/sessions/${session}/draft-points`, { text }));
}
