<!-- All that a device does in secret votes. Room and consoles load it once a vote has a box. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Board from './Board.svelte';
  import SecretVote from './SecretVote.svelte';
  import { boxed } from './voter.svelte';

  interface Props {
    live: LiveSession;
    media: MediaRoom | null;
    above: Snippet;
    onfactor: (then: () => void) => void;
    /** On a console, which others may be watching, the slip opens only when it is asked for. */
    console?: { asked: boolean; onopened: () => void };
  }
  let { live, media, above, onfactor, console }: Props = $props();
  const motions = $derived(live.view?.me ? live.view.motions.filter(boxed) : []);
  const doubted = $state<Record<string, boolean>>({});
</script>

{#each motions as motion (`${motion.id}/${motion.attempt}`)}
  <SecretVote
    {live}
    {motion}
    {media}
    {above}
    {onfactor}
    {console}
    ondoubt={(is) => (doubted[motion.id] = is)}
  />
{/each}
<Board {live} {above} {onfactor} {doubted} />
