<!-- The session secretary's console: the minutes fill themselves, "Ghi" beside each contribution. -->
<script lang="ts">
  import Console from '../chair/Console.svelte';
  import Minutes from '../chair/panels/Minutes.svelte';
  import RollCall from '../chair/panels/RollCall.svelte';
  import LiveTranscript from '../transcription/LiveTranscript.svelte';
  import Contributions from './Contributions.svelte';
  import InConsole from '../course/InConsole.svelte';

  let { id }: { id: string } = $props();
</script>

<Console {id} secretary>
  {#snippet centre(controller)}
    {#if controller.view.stage === 'roll_call' || controller.view.stage === 'open'}<RollCall
        {controller}
      />{/if}
    <Contributions {controller} />
    <InConsole {controller} />
    <LiveTranscript {id} {controller} />
    <Minutes {controller} />
  {/snippet}
</Console>
