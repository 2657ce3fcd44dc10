<!-- The projection on the hall device, which has a key in place of a sign-in. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { post } from '$lib/api/client';
  import type { RoomDevice } from '$lib/api/types';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { providePapers } from '$features/documents/papers/source';
  import { projected } from './projected.svelte';
  import Projection from './Projection.svelte';

  interface Props {
    screen: RoomDevice;
    /** Obeys the chair's orders to mute, which come with the projection. */
    media: MediaRoom | null;
    face: Snippet;
  }

  let { screen, media, face }: Props = $props();
  const { key, session } = untrack(() => screen);
  const { live } = projected(session, (known) =>
    post('/api/room-device/projection', { key, known }),
  );
  $effect(() => {
    const [view, publisher] = [live.view, media?.publisher];
    if (view) untrack(() => publisher?.obey({ ...view, me: 'room' }));
  });
  providePapers((_, { id: document, name, pages }) => ({
    name,
    pages,
    text: () => post('/api/room-device/paper/text', { key, document, page: 1 }),
    picture: async (page) =>
      (await post('/api/room-device/paper/page', { key, document, page })).url,
  }));
</script>

{#if live.view}<Projection {live} view={live.view} {face} />{:else}{@render face()}{/if}
