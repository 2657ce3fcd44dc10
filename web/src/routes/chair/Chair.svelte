<!-- The chair's console. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { paperAtHand } from '../paper-ballot/paper';
  import Centre from './Centre.svelte';
  import Chat from './Chat.svelte';
  import Console from './Console.svelte';
  import InConsole from '../course/InConsole.svelte';

  let { id }: { id: string } = $props();

  /** While names or ballots are being read, they need the room more than the pictures. */
  const busy = (view: SessionView) =>
    ['roll_call', 'concluding'].includes(view.stage) ||
    !!paperAtHand(view) ||
    (!!view.motion && view.motion.state !== 'announced');
</script>

<Console {id} strip={busy}>
  {#snippet centre(controller, cast)}
    {@const scoring = controller.view.stage === 'concluding'}
    {#if scoring}<InConsole {controller} />{/if}
    <Centre {controller} oncast={cast} />
    {#if !scoring}<InConsole {controller} />{/if}
    {#if controller.view.chat_allowed}<Chat {controller} />{/if}
  {/snippet}
</Console>
