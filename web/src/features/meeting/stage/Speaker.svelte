<!-- The speaker large, and as many small tiles beside and below as the space allows. -->
<script lang="ts">
  import Hand from '@lucide/svelte/icons/hand';
  import Pin from '@lucide/svelte/icons/pin';
  import type { Snippet } from 'svelte';
  import type { SessionView } from '$lib/api/types';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { texts } from '$lib/i18n';
  import { duration } from '$lib/i18n/format';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import { layout } from './layout';
  import Others from './Others.svelte';
  import PersonTile from './PersonTile.svelte';
  import { placesAround, type Space } from './space';
  import type { TileActions } from './tile-actions';

  interface Props {
    view: SessionView;
    seats: readonly MediaParticipant[];
    space: Space;
    /** The data mode that explains why cameras are missing. */
    saving?: string;
    /** The server's clock. */
    now: () => number;
    /** The queue is not listed beside: the picture says how long it is. */
    counts: boolean;
    pinned: string;
    actions: TileActions;
    /** Takes the place of the small tiles. It is given the key of the large picture. */
    beside?: Snippet<[string | undefined]>;
    ongallery: () => void;
  }
  let {
    view,
    seats,
    space,
    saving,
    now,
    counts,
    pinned,
    actions,
    beside: gallery,
    ongallery,
  }: Props = $props();
  const t = texts(roomStage);

  const places = $derived(gallery ? { side: 0, below: 0 } : placesAround(space));
  const all = $derived(places.side + places.below);
  const full = $derived(layout(view, seats, all, pinned));
  // The count of the others takes the last place.
  const shown = $derived(full.others && all ? layout(view, seats, all - 1, pinned) : full);
  const kept = $derived(!!pinned && shown.large?.key === pinned);
  /** Two small tiles alone under the speaker would be stretched: they join those beside. */
  const beside = $derived(
    places.side && shown.strip.length === 3 && !shown.others ? 3 : places.side,
  );
  const time = $derived.by(() => {
    reactiveNow();
    return view.floor ? duration((now() - Date.parse(view.floor.counted_from)) / 1000) : '';
  });
</script>

{#snippet tiles(from: number, to: number, last: boolean)}
  {#each shown.strip.slice(from, to) as spot (spot.key)}
    <PersonTile {view} {spot} as={space.width < 40 || from ? 'tiny' : 'small'} {actions} />
  {/each}
  {#if last && shown.others}<Others count={shown.others} onpress={ongallery} />{/if}
{/snippet}

<div class="speaker-layout">
  <div class="top">
    <div class="large">
      {#if shown.large}
        {const spot = $derived(shown.large)}
        <PersonTile {view} {spot} {time} as="large" pressed={kept} {actions}>
          {#snippet corner()}
            {#if saving && !kept}<span class="chip">{saving}</span>{/if}
            {#if counts && view.queue.length}
              <span class="chip">
                <Hand size={18} /><span class="sr">{t('queue')}</span>{view.queue.length}
              </span>
            {/if}
            {#if kept}<span class="chip"><Pin size={18} />{t('kept')}</span>{/if}
          {/snippet}
        </PersonTile>
      {:else}
        <p>{t('nobody')}</p>
      {/if}
      {#if !gallery && !all && shown.others}<Others count={shown.others} onpress={ongallery} />{/if}
    </div>
    {#if gallery}
      <div class="gallery">{@render gallery(shown.large?.key)}</div>
    {:else if beside && shown.strip.length}
      <div class="side">
        {@render tiles(0, places.below ? beside : shown.strip.length, !places.below)}
      </div>
    {/if}
  </div>
  {#if places.below && shown.strip.length > beside}
    <div class="below" style:--places={places.below}>
      {@render tiles(beside, shown.strip.length, true)}
    </div>
  {/if}
</div>

<style>
  .speaker-layout,
  .top {
    flex: 1;
    min-width: 0;
    min-height: 0;
    display: flex;
    gap: var(--gap);
  }
  .speaker-layout {
    flex-direction: column;
  }
  .large {
    flex: 2.1;
    min-width: 0;
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .large > :global(.others) {
    position: absolute;
    top: 6px;
    right: 6px;
    background: var(--veil);
  }
  p {
    margin: auto;
  }
  .gallery {
    flex: 1.75;
    min-width: 0;
    display: flex;
  }
  .gallery:not(:has(:global(.tile))) {
    display: none;
  }
  .side,
  .below {
    display: grid;
    gap: var(--gap);
  }
  .side {
    flex: 1;
    min-width: 0;
    grid-auto-rows: minmax(0, 50%);
  }
  .below {
    grid-template: minmax(0, 1fr) / repeat(var(--places), minmax(0, 1fr));
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    height: clamp(4.75rem, 21%, 9rem);
  }
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 28px;
    margin-right: 6px;
    padding: 0 8px;
    border-radius: var(--r-chip);
    background: var(--veil);
    font-size: 1rem;
    vertical-align: top;
  }
</style>
