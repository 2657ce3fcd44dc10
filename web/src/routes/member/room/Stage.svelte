<!-- The dark stage: whoever speaks is large, others small, own picture first; or everybody at once. -->
<script lang="ts">
  import LayoutGrid from '@lucide/svelte/icons/layout-grid';
  import Pin from '@lucide/svelte/icons/pin';
  import { MediaQuery } from 'svelte/reactivity';
  import ConnectionBars, { type Quality } from '$lib/ui/ConnectionBars.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import Everybody from './Everybody.svelte';
  import PersonTile from './PersonTile.svelte';
  import { layout } from './stage';

  interface Props {
    view: SessionView;
    seats: readonly MediaParticipant[];
    /** This device's connection; null before media has joined. */
    line: Quality | null;
  }
  let { view, seats, line }: Props = $props();
  const t = texts(roomStage);
  const wide = new MediaQuery('min-width: 1100px');
  let everybody = $state(false);
  /** The picture that was pressed to stay large. */
  let pinned = $state('');
  const shown = $derived(layout(view, seats, wide.current ? 4 : 3, pinned));
  const kept = $derived(!!pinned && shown.large?.key === pinned);
  const words = {
    good: t('lineGood'),
    fair: t('lineFair'),
    poor: t('linePoor'),
    none: t('lineNone'),
  };

  /** The focus goes back to where it came from. */
  let returns = false;
  function close() {
    everybody = false;
    returns = true;
  }
  function keep(key: string) {
    pinned = key;
    if (everybody) close();
  }
</script>

<section class="stage on-stage">
  {#if everybody}
    <Everybody {view} {seats} onkeep={keep} onclose={close} />
  {:else}
    <div class="large">
      {#if shown.large}
        {@const spot = shown.large}
        <PersonTile
          {view}
          {spot}
          as="large"
          pressed={kept}
          onpress={() => (pinned = kept ? '' : spot.key)}
        >
          {#snippet corner()}
            {#if line}<span class="chip"><ConnectionBars {line} size={18} />{words[line]}</span
              >{/if}
            {#if kept}<span class="chip"><Pin size={18} />{t('kept')}</span>{/if}
          {/snippet}
        </PersonTile>
      {:else}
        <p>{t('nobody')}</p>
      {/if}
    </div>
    <div class="strip">
      {#each shown.strip as spot (spot.key)}
        <PersonTile {view} {spot} onpress={() => keep(spot.key)} />
      {/each}
      <button
        onclick={() => (everybody = true)}
        {@attach (button) => {
          if (returns) button.focus({ preventScroll: true });
          returns = false;
        }}
      >
        <LayoutGrid size={24} />{t('everybody')}
      </button>
    </div>
  {/if}
</section>

<style>
  /* All heights grow with the letters: names would run out of their tiles, over what is below. */
  .stage {
    flex: 1;
    min-height: 16.25rem;
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 6px;
    background: var(--stage);
    color: var(--on-stage);
  }
  .large {
    flex: 1;
    min-height: 0;
    display: grid;
    position: relative;
  }
  .large > :global(.tile) {
    position: absolute;
    inset: 0;
  }
  .large p {
    margin: auto;
  }
  .strip {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 6px;
    height: 5.75rem;
  }
  button {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 4px;
    padding: 4px;
    border: 1.5px solid var(--on-stage-2);
    border-radius: var(--r-tile);
    background: none;
    font-size: 1rem;
    font-weight: 600;
    line-height: 1.25;
  }
  button:hover {
    background: var(--stage-2);
  }
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    padding: 3px 10px;
    border-radius: var(--r-chip);
    background: rgba(22, 23, 26, 0.86);
    font-size: 1.0625rem;
  }
  .chip + .chip {
    margin-left: 6px;
  }
  @media (max-height: 47.5em) {
    .stage {
      min-height: 14.4rem;
    }
    .strip {
      height: 4.75rem;
    }
  }
  /* A small phone, or large letters: who speaks, and what there is to press. */
  @media (max-height: 39.9em) and (max-width: 37.4em) {
    .stage {
      min-height: 9.4rem;
    }
    .strip {
      height: 3rem;
    }
    .strip > :global(.tile) {
      display: none;
    }
    button {
      flex-direction: row;
      gap: 10px;
    }
  }
  @media (min-width: 1100px) {
    .strip {
      height: 150px;
    }
  }
</style>
