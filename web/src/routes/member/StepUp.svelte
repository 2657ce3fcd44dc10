<!-- Asks for the second factor when an act needs it, and then does the act. -->
<script lang="ts">
  import type { Action } from '$lib/action.svelte';
  import FactorPrompt from './FactorPrompt.svelte';

  let { action }: { action: Action } = $props();
</script>

{#if action.awaitingStepUp}
  <FactorPrompt onproven={() => action.resume()} onclose={() => (action.awaitingStepUp = null)} />
{/if}
