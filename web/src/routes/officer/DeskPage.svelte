<!-- A page that the board leads to. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { self } from '$lib/me.svelte';
  import DeskHeader from '$lib/ui/DeskHeader.svelte';

  let { title, detail, children }: { title: string; detail?: string; children: Snippet } = $props();
</script>

<svelte:head><title>{title}</title></svelte:head>

<DeskHeader {title} {detail} who={self.me?.name} role={self.installation?.name} back="/cap-tren" />
<main class="page">{@render children()}</main>

<style>
  main {
    max-width: 1200px;
  }
</style>
