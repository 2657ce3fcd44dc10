<!-- The console's middle column: the panel for the session's present stage. -->
<script lang="ts">
  import type { ConsoleController } from './controller.svelte';
  import FloorQueue from './FloorQueue.svelte';
  import Agenda from './panels/Agenda.svelte';
  import Conclusion from './panels/Conclusion.svelte';
  import Minutes from './panels/Minutes.svelte';
  import Notice from './panels/Notice.svelte';
  import RollCall from './panels/RollCall.svelte';
  import Waiting from './panels/Waiting.svelte';
  import VotePanel from './VotePanel.svelte';

  let { controller, oncast }: { controller: ConsoleController; oncast?: () => void } = $props();
  const stage = $derived(controller.view.stage);
  const motion = $derived(controller.view.motion?.paper ? null : controller.view.motion);
</script>

{#if stage === 'draft' || stage === 'convened' || stage === 'waiting'}
  <Waiting {controller} />
{:else if stage === 'open' || stage === 'roll_call'}
  <RollCall {controller} />
{:else if stage === 'agenda'}
  <Agenda {controller} />
{:else if stage === 'items'}
  {#if motion && motion.state !== 'announced'}
    <VotePanel {controller} {motion} {oncast} />
    {#if controller.view.floor || controller.view.queue.length}<FloorQueue {controller} />{/if}
  {:else}
    <FloorQueue {controller} />
    {#if motion}<VotePanel {controller} {motion} />{/if}
  {/if}
{:else if stage === 'concluding'}
  <Conclusion {controller} />
{:else if stage === 'minutes'}
  <Minutes {controller} />
{:else}
  <Notice {controller} />
{/if}
