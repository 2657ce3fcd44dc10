<!-- A card whose children stand below each other, with a gap between them. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Card from './Card.svelte';

  let { children }: { children: Snippet } = $props();
</script>

<Card><div>{@render children()}</div></Card>

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
</style>
