<!-- The chair's console. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { paperAtHand } from '../paper/paper';
  import Centre from './Centre.svelte';
  import Chat from './Chat.svelte';
  import Console from './Console.svelte';
  import AtDesk from '../course/AtDesk.svelte';

  let { id }: { id: string } = $props();

  /** While names or ballots are being read, they need the room more than the pictures. */
  const busy = (view: SessionView) =>
    ['roll_call', 'concluding'].includes(view.stage) ||
    !!paperAtHand(view) ||
    (!!view.motion && view.motion.state !== 'announced');
</script>

<Console {id} strip={busy}>
  {#snippet centre(desk, cast)}
    {@const scoring = desk.view.stage === 'concluding'}
    {#if scoring}<AtDesk {desk} />{/if}
    <Centre {desk} oncast={cast} />
    {#if !scoring}<AtDesk {desk} />{/if}
    {#if desk.view.chat_allowed}<Chat {desk} />{/if}
  {/snippet}
</Console>
