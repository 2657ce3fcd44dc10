<!-- The speaker's small video, for a header line. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import HeaderPicture from './HeaderPicture.svelte';
  import { layout } from './layout';

  let { view, seats }: { view: SessionView; seats: readonly MediaParticipant[] } = $props();
  const speaker = $derived(layout(view, seats).large);
</script>

<HeaderPicture>
  <Tile
    name={speaker?.person?.name ?? ''}
    plate=""
    picture={speaker?.screen ? speaker.seat?.screen : speaker?.seat?.camera}
    paused={speaker?.seat?.paused}
    room={!speaker || speaker.room}
  />
</HeaderPicture>
