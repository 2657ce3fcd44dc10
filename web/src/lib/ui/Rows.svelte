<!-- A list of rows: each has its subject in a `div`, and its buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Card from './Card.svelte';

  let { children }: { children: Snippet } = $props();
</script>

<Card rows>
  <ul>{@render children()}</ul>
</Card>

<style>
  ul > :global(li) {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    padding: 12px 18px;
    border-bottom: 1px solid var(--line);
  }
  ul > :global(li:last-child) {
    border-bottom: 0;
  }
  ul > :global(li > div) {
    flex: 1 1 180px;
    min-width: 0;
    display: flex;
    flex-direction: column;
    overflow-wrap: anywhere;
  }
</style>
