<!-- One recorded audio track. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { TrackListed } from '$lib/api/types';
  import type { Player } from './player.svelte';
  import { TrackPlayer } from './track-player';

  let { player, track }: { player: Player; track: TrackListed } = $props();

  const reel = (box: HTMLElement) =>
    untrack(() => {
      const [a, b] = box.querySelectorAll('audio');
      return a && b ? player.add(new TrackPlayer(track, [a, b])) : undefined;
    });
</script>

<div hidden {@attach reel}><audio></audio><audio></audio></div>
