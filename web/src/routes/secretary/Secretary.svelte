<!-- The session secretary's console: the minutes fill themselves, "Ghi" beside each contribution. -->
<script lang="ts">
  import Console from '../chair/Console.svelte';
  import Minutes from '../chair/panels/Minutes.svelte';
  import RollCall from '../chair/panels/RollCall.svelte';
  import Heard from '../words/Heard.svelte';
  import Contributions from './Contributions.svelte';
  import AtDesk from '../course/AtDesk.svelte';

  let { id }: { id: string } = $props();
</script>

<Console {id} secretary>
  {#snippet centre(desk)}
    {#if desk.view.stage === 'roll_call' || desk.view.stage === 'open'}<RollCall {desk} />{/if}
    <Contributions {desk} />
    <AtDesk {desk} />
    <Heard {id} {desk} />
    <Minutes {desk} />
  {/snippet}
</Console>
