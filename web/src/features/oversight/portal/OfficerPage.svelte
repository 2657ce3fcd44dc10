<!-- The frame of the pages that the board leads to. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';

  interface Props {
    title: string;
    detail?: string;
    back?: string;
    children: Snippet;
  }
  let { title, detail, back, children }: Props = $props();
</script>

<svelte:head><title>{title}</title></svelte:head>

<WorkHeader {title} {detail} {back} />
<main class="page">{@render children()}</main>

<style>
  main {
    max-width: 1200px;
  }
</style>
