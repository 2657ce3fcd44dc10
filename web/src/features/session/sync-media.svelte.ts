/** Keeps a live session and its media room informed of each other. */
import { untrack } from 'svelte';
import type { MediaRoom } from '$lib/media/room.svelte';
import type { LiveSession } from './protocol/live.svelte';

/** Call it while a component is being made. */
export function syncMedia(live: LiveSession, current: () => MediaRoom | null) {
  $effect(() => {
    const [media, open] = [current(), live.link === 'open'];
    untrack(() => media?.connection.signalled(open));
  });
  $effect(() => {
    const [media, view] = [current(), live.view];
    if (view) untrack(() => (media?.publisher.obey(view), media?.follow(view)));
  });
  // The connection as media sees it; without media, the socket's own state.
  $effect(() => {
    const media = current();
    const line = media?.state === 'on' && media.quality !== 'none' ? media.quality : 'good';
    const shown = media?.publisher.sent ?? { microphone: false, camera: false };
    untrack(() => live.report({ line, ...shown }));
  });
}
