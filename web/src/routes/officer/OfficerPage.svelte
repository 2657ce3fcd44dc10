<!-- The frame of the pages that the board leads to. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';

  let { title, detail, children }: { title: string; detail?: string; children: Snippet } = $props();
</script>

<svelte:head><title>{title}</title></svelte:head>

<WorkHeader {title} {detail} />
<main class="page">{@render children()}</main>

<style>
  main {
    max-width: 1200px;
  }
</style>
