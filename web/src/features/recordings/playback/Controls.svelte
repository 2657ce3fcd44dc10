<!-- The player's buttons. -->
<script lang="ts">
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import SkipForward from '@lucide/svelte/icons/skip-forward';
  import { getContext } from 'svelte';
  import { texts } from '$lib/i18n';
  import { t as say } from '$texts/vi/chapters';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';
  import SeekBar from './SeekBar.svelte';
  import { Viewing } from './viewing.svelte';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
  const viewing = getContext<() => Viewing>(Viewing)();
</script>

<SeekBar {player} {viewing} />
<div class="controls">
  <button class="play" onclick={() => player.toggle()}>
    {#if player.playing}<Pause size={22} />{t('player.pause')}
    {:else}<Play size={22} />{t('player.play')}{/if}
  </button>
  <button onclick={() => player.back()}>
    <RotateCcw size={20} /><span class="sr">{t('player.back')}</span>
    <span aria-hidden="true">{t('player.step')}</span>
  </button>
  <button disabled={!viewing.laterPoints.length} onclick={() => viewing.playLaterPoints()}>
    <SkipForward size={20} />{say('next')}
  </button>
</div>

<style>
  .controls {
    grid-area: controls;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px;
  }
  button:disabled {
    color: var(--on-stage-2);
    outline: 1.5px dashed var(--stage-line);
    outline-offset: -4px;
  }
  .play.play {
    background: var(--on-stage);
    color: var(--stage);
  }
</style>
