/** A console's pictures and sound, from the waiting room to the end of the session. */
import { untrack } from 'svelte';
import { loadWithRetry } from '$lib/browser/lazy-load';
import {
  keepChoices,
  loadJoinOptions,
  tokenSource,
  type JoinOptions,
} from '$lib/media/join-options';
import { importMediaRoom } from '$lib/media/code.svelte';
import type { MediaRoom } from '$lib/media/room.svelte';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { syncMedia } from '$features/session/sync-media.svelte';
import { isOver } from '$features/session/sessions';

/** Call it while a component is being made: the room is left when that component goes. */
export function joinMedia(live: LiveSession) {
  const { session } = live;
  let media = $state.raw<MediaRoom | null>(null);
  let joining = $state.raw(loadJoinOptions(session));
  const admitted = $derived(
    !!live.view && !['draft', 'convened'].includes(live.view.stage) && !isOver(live.view),
  );
  const oneRoom = $derived(live.view?.mode === 'in_room');

  $effect(() => {
    const options = joining;
    if (!admitted || oneRoom || !options) return;
    let gone = false;
    let own: MediaRoom | null = null;
    const token = untrack(() => tokenSource(session));
    // The console works before pictures and sound have arrived.
    void loadWithRetry(importMediaRoom).then((module) => {
      if (gone) return;
      own = new module.MediaRoom(token, session);
      media = own;
      void own.join(loadJoinOptions(session) ?? options);
    });
    return () => {
      gone = true;
      media = null;
      void own?.leave();
    };
  });
  syncMedia(live, () => media);
  $effect(() => {
    if (media && joining) keepChoices(session, joining, media.publisher.wanted);
  });

  return {
    get room() {
      return media;
    },
    /** Nothing is sent until `join` says what. */
    get needsPreview() {
      return admitted && !oneRoom && !joining;
    },
    join: (options: JoinOptions) => void (joining = options),
  };
}
