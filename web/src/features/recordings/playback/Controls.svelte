<!-- The player's buttons. -->
<script lang="ts">
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
  import RotateCw from '@lucide/svelte/icons/rotate-cw';
  import SkipForward from '@lucide/svelte/icons/skip-forward';
  import Vote from '@lucide/svelte/icons/vote';
  import { texts } from '$lib/i18n';
  import { clockSeconds } from '$lib/i18n/format';
  import Digits from '$lib/ui/Digits.svelte';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
  const second = $derived(Math.floor(player.at / 1000) * 1000);
  const time = $derived(clockSeconds(player.when(second)));
</script>

<div class="scale">
  <span class="time"><Digits text={time} /></span>
  <input
    type="range"
    min="0"
    max={player.recording.duration_ms}
    step="1000"
    value={second}
    aria-label={t('player.position')}
    aria-valuetext={time}
    oninput={(event) => player.seek(Number(event.currentTarget.value))}
  />
</div>
<div class="controls">
  <button class="play" onclick={() => player.toggle()}>
    {#if player.playing}<Pause size={22} />{t('player.pause')}
    {:else}<Play size={22} />{t('player.play')}{/if}
  </button>
  <button onclick={() => player.back()}>
    <RotateCcw size={20} /><span class="sr">{t('player.back')}</span>
    <span aria-hidden="true">{t('player.step')}</span>
  </button>
  <button onclick={() => player.ahead()}>
    <RotateCw size={20} /><span class="sr">{t('player.ahead')}</span>
    <span aria-hidden="true">{t('player.step')}</span>
  </button>
  <button disabled={!player.later.turn} onclick={() => player.next('turn')}>
    <SkipForward size={20} />{t('player.next')}
  </button>
  <button disabled={!player.later.vote} onclick={() => player.next('vote')}>
    <Vote size={20} />{t('player.next_vote')}
  </button>
</div>

<style>
  .scale {
    display: flex;
    align-items: center;
    gap: 12px;
    margin: -8px 0;
  }
  input {
    flex: 1;
    min-width: 0;
    height: 44px;
    accent-color: var(--on-stage);
  }
  .time {
    font-size: 1.125rem;
    font-weight: 600;
  }
  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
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
