<!-- The middle column shows one thing: what the session is at. -->
<script lang="ts">
  import type { Desk } from './desk.svelte';
  import FloorQueue from './FloorQueue.svelte';
  import Agenda from './panels/Agenda.svelte';
  import Conclusion from './panels/Conclusion.svelte';
  import Minutes from './panels/Minutes.svelte';
  import Notice from './panels/Notice.svelte';
  import RollCall from './panels/RollCall.svelte';
  import Waiting from './panels/Waiting.svelte';
  import VotePanel from './VotePanel.svelte';

  let { desk, oncast }: { desk: Desk; oncast?: () => void } = $props();
  const stage = $derived(desk.view.stage);
  const motion = $derived(desk.view.motion?.paper ? null : desk.view.motion);
</script>

{#if stage === 'draft' || stage === 'convened' || stage === 'waiting'}
  <Waiting {desk} />
{:else if stage === 'open' || stage === 'roll_call'}
  <RollCall {desk} />
{:else if stage === 'agenda'}
  <Agenda {desk} />
{:else if stage === 'items'}
  {#if motion && motion.state !== 'announced'}
    <VotePanel {desk} {motion} {oncast} />
    {#if desk.view.floor || desk.view.queue.length}<FloorQueue {desk} />{/if}
  {:else}
    <FloorQueue {desk} />
    {#if motion}<VotePanel {desk} {motion} />{/if}
  {/if}
{:else if stage === 'concluding'}
  <Conclusion {desk} />
{:else if stage === 'minutes'}
  <Minutes {desk} />
{:else}
  <Notice {desk} />
{/if}
