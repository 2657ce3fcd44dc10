<!-- The frame of the pages that the board leads to. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { self } from '$lib/me.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';

  let { title, detail, children }: { title: string; detail?: string; children: Snippet } = $props();
</script>

<svelte:head><title>{title}</title></svelte:head>

<WorkHeader {title} {detail} who={self.me?.name} role={self.installation?.name} back="/cap-tren" />
<main class="page">{@render children()}</main>

<style>
  main {
    max-width: 1200px;
  }
</style>
