<!-- Shows the step-up prompt when an Action needs it, and then retries the action. -->
<script lang="ts">
  import type { Action } from '$lib/state/action.svelte';
  import FactorPrompt from './FactorPrompt.svelte';

  let { action }: { action: Action } = $props();
</script>

{#if action.awaitingStepUp}
  <FactorPrompt onproven={() => action.resume()} onclose={() => (action.awaitingStepUp = null)} />
{/if}
