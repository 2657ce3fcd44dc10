<!-- The work at hand, as content.ts chooses it. -->
<script lang="ts">
  import Lazy from '$lib/ui/Lazy.svelte';
  import { untrack } from 'svelte';
  import { ui } from '$texts/vi/ui';
  import { contentOf, type ContentProps } from './content';

  let { live, passive = false }: ContentProps = $props();
  const chosen = $derived(live.view && contentOf(live.view));
  const key = $derived(chosen?.key);
  // Every view brings a new function; only a new key may mount the component again.
  const load = $derived(key === undefined ? null : untrack(() => chosen!.load));
</script>

{#key key}
  {#if load}<Lazy of={load} given={{ live, passive }}><p>{ui.loading}</p></Lazy>{/if}
{/key}

<style>
  p {
    margin: auto;
  }
</style>
