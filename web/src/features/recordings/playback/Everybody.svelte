<!-- The player's grid of all videos, in pages of as many as can be decoded. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { untrack } from 'svelte';
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import Thumbnail from './Thumbnail.svelte';
  import { gridOf } from './grid';
  import type { Player } from './player.svelte';

  interface Props {
    player: Player;
    /** Keys of those with a picture. */
    seen: string[];
  }
  let { player, seen }: Props = $props();
  const t = texts(desk);
  let width = $state(0);
  let height = $state(0);
  /** Somebody of the page. */
  let sought = $state(0);

  const grid = $derived(gridOf(seen.length, width, height, navigator.hardwareConcurrency));
  /** People come and go, and with them the last page. */
  const at = $derived(Math.min(Math.floor(sought / grid.each), grid.pages - 1));
  const shown = $derived(seen.slice(at * grid.each, (at + 1) * grid.each));

  // Whoever begins to speak comes into sight.
  $effect(() => {
    const speaker = player.speaker;
    untrack(() => {
      const place = speaker ? seen.indexOf(speaker) : -1;
      if (place >= 0) sought = place;
    });
  });
</script>

<div
  class="grid"
  style:grid-template-columns="repeat({grid.columns}, minmax(0, 1fr))"
  bind:clientWidth={width}
  bind:clientHeight={height}
>
  {#each shown as key (key)}<Thumbnail {player} {key} />{/each}
  {#if grid.pages > 1}
    <button class="more" onclick={() => (sought = ((at + 1) % grid.pages) * grid.each)}>
      <ChevronRight size={22} />{t('player.more')}
      <span>{t('player.page', { n: at + 1, of: grid.pages })}</span>
    </button>
  {/if}
  {#if !seen.length}<p>{t('player.no_picture')}</p>{/if}
</div>

<style>
  .grid {
    display: grid;
    grid-auto-rows: minmax(0, 1fr);
    gap: 6px;
    height: 100%;
    background: var(--stage);
  }
  div.grid > :global(button video) {
    object-fit: contain;
  }
  .more {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    padding: 0;
    border: 1.5px solid var(--stage-line);
    border-radius: var(--r-tile);
    background: none;
    color: var(--on-stage);
    font-size: 1rem;
    font-weight: 600;
    line-height: 1.3;
  }
  .more span {
    font-weight: 400;
    color: var(--on-stage-2);
  }
  p {
    align-self: center;
    text-align: center;
    color: var(--on-stage-2);
  }
</style>
