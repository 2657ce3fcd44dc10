<!-- Shows its content to the leaders of the cell at hand, and tells others why not. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { cellPages } from '$texts/vi/cell-pages';

  let { children }: { children: Snippet } = $props();
</script>

{#if cell.leads}{@render children()}{:else}<p>{texts(cellPages)('leadersOnly')}</p>{/if}
