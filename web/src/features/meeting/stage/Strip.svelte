<!-- The faces that stay beside content: the speaker, guests, the meeting room, oneself, others. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { duration } from '$lib/i18n/format';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import EndTurn from './EndTurn.svelte';
  import { floorHolder, layout, type Spot } from './layout';
  import Others from './Others.svelte';
  import PersonTile from './PersonTile.svelte';
  import type { StripShape } from './space';
  import type { TileActions } from './tile-actions';

  interface Props {
    view: SessionView;
    seats: readonly MediaParticipant[];
    shape: StripShape;
    /** The stage is narrow. */
    small: boolean;
    pinned: string;
    actions: TileActions;
    /** The server's clock. */
    now: () => number;
    ongallery: () => void;
  }
  let { view, seats, shape, small, pinned, actions, now, ongallery }: Props = $props();
  const t = texts(roomStage);

  const { column } = $derived(shape);
  // The speaker's button takes the place of one tile.
  const places = $derived(shape.places - (view.floor && actions.endTurn ? 1 : 0));
  const tileActions = $derived({ ...actions, endTurn: undefined });
  const { large, strip, others } = $derived(layout(view, seats, Math.max(1, places - 1), pinned));
  const time = $derived.by(() => {
    reactiveNow();
    return view.floor ? duration((now() - Date.parse(view.floor.counted_from)) / 1000) : '';
  });
</script>

{#snippet tile(spot: Spot)}
  <PersonTile {view} {spot} actions={tileActions} as={small && column ? 'tiny' : 'small'} />
{/snippet}

<div class={['strip', { column, small }]}>
  {#each large ? [large, ...strip] : [] as spot (spot.key)}
    {const holder = $derived(spot.screen ? undefined : floorHolder(view, spot))}
    {#if holder && actions.endTurn}
      <div class="turn" role="group" aria-label="{t('onFloor')} {holder.name}">
        {@render tile(spot)}
        <span>{time}</span>
        <EndTurn person={holder.id} onend={actions.endTurn} />
      </div>
    {:else}
      {@render tile(spot)}
    {/if}
  {/each}
  {#if column && others}<Others count={others} onpress={ongallery} />{/if}
</div>

<style>
  .strip {
    flex: 1;
    min-width: 0;
    display: flex;
    gap: var(--gap);
  }
  .strip:not(.column) {
    flex: none;
    height: clamp(68px, 11vh, 6rem);
  }
  .strip :global(.tile) {
    flex: 1 1 0;
    min-width: 0;
    max-width: 11rem;
  }
  .column {
    flex-direction: column;
    width: 10.75rem;
  }
  .column.small {
    width: 7rem;
  }
  .column :global(.tile) {
    max-height: 8rem;
  }
  .turn {
    flex: 0 1 21rem;
    min-width: 0;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    padding-right: 10px;
    border-radius: var(--r-tile);
    background: var(--stage-2);
    font-variant-numeric: tabular-nums;
  }
  .turn > :global(.tile) {
    align-self: stretch;
  }
  .column .turn {
    flex: 2 1 0;
    flex-direction: column;
    align-items: stretch;
    gap: 4px;
    max-height: 13rem;
    padding: 0;
    text-align: center;
  }
</style>
