<!-- The faces that stay beside content: the speaker, the meeting room, oneself, then others. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import { layout } from './layout';
  import Others from './Others.svelte';
  import PersonTile from './PersonTile.svelte';
  import { stripBeside, type Space } from './space';

  interface Props {
    view: SessionView;
    seats: readonly MediaParticipant[];
    space: Space;
    pinned: string;
    onkeep: (key: string) => void;
    ongallery: () => void;
  }
  let { view, seats, space, pinned, onkeep, ongallery }: Props = $props();
  const { column, places } = $derived(stripBeside(space));
  const { large, strip, others } = $derived(layout(view, seats, Math.max(0, places - 1), pinned));
  const small = $derived(space.width < 48);
</script>

<div class={['strip', { column, small }]}>
  {#each large ? [large, ...strip] : [] as spot (spot.key)}
    <PersonTile {view} {spot} as={small ? 'tiny' : 'small'} onpress={() => onkeep(spot.key)} />
  {/each}
  {#if column && others}<Others count={others} onpress={ongallery} />{/if}
</div>

<style>
  .strip {
    flex: none;
    display: flex;
    gap: var(--gap);
    height: 68px;
  }
  .strip > :global(.tile) {
    flex: 1 1 0;
    min-width: 0;
  }
  .column {
    flex-direction: column;
    width: 10.75rem;
    height: auto;
  }
  .column.small {
    width: 7rem;
  }
  .column > :global(.tile) {
    max-height: 8rem;
  }
</style>
