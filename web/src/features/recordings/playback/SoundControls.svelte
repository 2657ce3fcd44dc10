<!-- The player's speed, skipping of silence, volume and captions. -->
<script lang="ts">
  import Gauge from '@lucide/svelte/icons/gauge';
  import ToggleLeft from '@lucide/svelte/icons/toggle-left';
  import ToggleRight from '@lucide/svelte/icons/toggle-right';
  import Volume from '@lucide/svelte/icons/volume-2';
  import VolumeOff from '@lucide/svelte/icons/volume-x';
  import { getContext } from 'svelte';
  import { texts } from '$lib/i18n';
  import { number } from '$lib/i18n/written';
  import type { Remembered } from '$lib/state/remembered.svelte';
  import { desk } from '$texts/vi/desk';
  import { t } from '$texts/vi/player';
  import type { Player } from './player.svelte';
  import { preferences } from './preferences.svelte';
  import { silencesOf } from './silence';
  import { Viewing } from './viewing.svelte';

  let { player }: { player: Player } = $props();
  const viewing = getContext<() => Viewing>(Viewing)();
  const silences = $derived(silencesOf(player.recording));
  let showsVolume = $state(false);

  // Key moments are played whole, or they would not count as heard.
  $effect(() => {
    if (!preferences.skipsSilence.value || !player.playing || viewing.queue.length) return;
    const silence = silences.find(({ start, end }) => start <= player.at && player.at < end);
    if (silence) player.seek(silence.end);
  });

  /** The player's shortcuts would seek instead of moving this slider. */
  function keepArrows(event: KeyboardEvent) {
    if (event.key.startsWith('Arrow')) event.stopPropagation();
  }
</script>

<svelte:window onkeydown={({ key }) => key === 'Escape' && (showsVolume = false)} />

{#snippet toggle(label: string, preference: Remembered<boolean>)}
  <button
    role="switch"
    aria-checked={preference.value}
    onclick={() => (preference.value = !preference.value)}
  >
    {#if preference.value}<ToggleRight size={22} />{:else}<ToggleLeft size={22} />{/if}{label}
  </button>
{/snippet}

<button class="speed" onclick={() => player.faster()}>
  <Gauge size={20} />{texts(desk)('player.speed', { n: number(player.speed, 2) })}
</button>
{#if silences.length}{@render toggle(t('skipSilence'), preferences.skipsSilence)}{/if}
{@render toggle(t('captions'), preferences.captions)}
<div class="volume">
  <button
    title={t('volume')}
    aria-expanded={showsVolume}
    onclick={() => (showsVolume = !showsVolume)}
  >
    {#if player.volume}<Volume size={22} />{:else}<VolumeOff size={22} />{/if}
    <span class="sr">{t('volume')}</span>
  </button>
  {#if showsVolume}
    <label>
      {t('volume')}
      <input
        type="range"
        min="0"
        max="1"
        step="0.05"
        value={player.volume}
        onkeydown={keepArrows}
        oninput={(event) => (player.volume = event.currentTarget.valueAsNumber)}
      />
    </label>
  {/if}
</div>

<style>
  [role='switch'][aria-checked='false'] {
    color: var(--on-stage-2);
  }
  [aria-checked='true'] :global(circle) {
    fill: currentColor;
  }
  .volume {
    position: relative;
    margin-left: auto;
  }
  .volume button {
    justify-content: center;
    min-width: 44px;
  }
  label {
    position: absolute;
    right: 0;
    bottom: 100%;
    z-index: 1;
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 0 12px;
    border: 1px solid var(--stage-line);
    border-radius: var(--r-small);
    background: var(--stage-2);
    font-size: 1rem;
    white-space: nowrap;
  }
  input {
    width: 9rem;
    height: 44px;
    accent-color: var(--on-stage);
  }
</style>
