<!-- The counting board's part in secret votes. Draws nothing for anybody else. -->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import { eraseUnneeded, needingMe } from './protocol/parts';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';

  interface Props {
    live: LiveSession;
    above: Snippet;
    onfactor: (then: () => void) => void;
    /** By motion: the member's own ballot is in doubt. */
    doubted: Record<string, boolean>;
  }
  let { live, above, onfactor, doubted }: Props = $props();
  const motions = $derived(live.view ? needingMe(live.view) : []);
  const boxes = $derived(motions.map(({ box }) => box?.id).join());

  // What fails here is erased at the next visit.
  const erase = () => void (live.view && eraseUnneeded(live.account, live.view).catch(() => {}));

  $effect(() => {
    void boxes;
    untrack(erase);
  });
  onDestroy(erase);
</script>

{#each motions as motion (`${motion.box?.id}/${motion.box?.stage}`)}
  <Lazy
    of={() => import('./BoardSeat.svelte')}
    given={{ live, motion, above, onfactor, doubted: !!doubted[motion.id] }}
  />
{/each}
