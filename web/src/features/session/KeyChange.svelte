<!-- Shows a pending change of the upper committee's key; loads NewKey.svelte when there is one. -->
<script lang="ts">
  import type { LiveSession } from './protocol/live.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';

  let { live }: { live: LiveSession } = $props();
</script>

{#if live.keyChange}
  <Lazy of={() => import('./NewKey.svelte')} given={{ live, change: live.keyChange! }} />
{/if}
