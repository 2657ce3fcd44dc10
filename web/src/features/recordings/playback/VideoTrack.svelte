<!-- One recorded video track: two video elements, the current segment in front. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { TrackListed } from '$lib/api/types';
  import { initials } from '$lib/i18n/written';
  import type { Player } from './player.svelte';
  import { TrackPlayer } from './track-player';

  interface Props {
    player: Player;
    track: TrackListed | null;
    name: string;
    large?: boolean;
    /** It is a tile among every voter's. */
    isOneOfMany?: boolean;
  }
  let { player, track, name, large = false, isOneOfMany = false }: Props = $props();
  let shown = $state<HTMLMediaElement | null>(null);

  // Untracked: what is in front changes while playing, and must not begin the reel anew.
  const reel = (box: HTMLElement) => untrack(() => begin(box));

  function begin(box: HTMLElement) {
    if (!track) return;
    const [a, b] = box.querySelectorAll('video');
    if (!a || !b) return;
    const one = new TrackPlayer(track, [a, b], isOneOfMany);
    const remove = player.add(one);
    let frame = 0;
    // The element behind keeps its last picture, and in a gap neither may be seen.
    const update = () => {
      if (one.front !== shown) shown = one.front;
      for (const video of [a, b]) video.style.visibility = video === one.front ? '' : 'hidden';
      frame = requestAnimationFrame(update);
    };
    update();
    return () => {
      cancelAnimationFrame(frame);
      remove();
      shown = null;
    };
  }
</script>

<div class={['screen', { large }]}>
  {#key track?.id}
    <div class="reel" {@attach reel}>
      <!-- svelte-ignore a11y_media_has_caption -->
      <video muted playsinline tabindex="-1" aria-hidden="true"></video>
      <!-- svelte-ignore a11y_media_has_caption -->
      <video muted playsinline tabindex="-1" aria-hidden="true"></video>
    </div>
  {/key}
  {#if large && !shown}
    <span class="disc" aria-hidden="true">{initials(name)}</span>
  {/if}
</div>

<style>
  .screen {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center;
    background: var(--stage-2);
    color: var(--on-stage);
  }
  .reel {
    position: absolute;
    inset: 0;
  }
  video {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: cover;
  }
  .large video {
    object-fit: contain;
  }
  .disc {
    position: relative;
    display: grid;
    place-items: center;
    width: 110px;
    height: 110px;
    border-radius: 50%;
    background: var(--stage-line);
    font-size: 2.5rem;
    font-weight: 600;
  }
</style>
