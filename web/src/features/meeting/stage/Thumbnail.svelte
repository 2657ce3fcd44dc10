<!-- The speaker's small video, for a header line. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import { layout } from './layout';

  let { view, seats }: { view: SessionView; seats: readonly MediaParticipant[] } = $props();
  const speaker = $derived(layout(view, seats).large);
</script>

<div>
  <Tile
    name={speaker?.person?.name ?? ''}
    plate=""
    picture={speaker?.screen ? speaker.seat?.screen : speaker?.seat?.camera}
    paused={speaker?.seat?.paused}
    room={!speaker || speaker.room}
  />
</div>

<style>
  div {
    flex: none;
    display: grid;
    grid-template: 40px / 52px;
  }
  div :global(.tile .frame) {
    padding: 0;
  }
  div :global(.tile .frame .disc) {
    margin: 0;
    width: 36px;
    height: 36px;
    font-size: 16px;
  }
  div :global(.tile .frame .paused) {
    display: none;
  }
</style>
