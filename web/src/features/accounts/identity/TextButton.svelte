<!-- A seldom needed choice on an entry page, drawn as underlined text. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { onclick, children }: { onclick: () => void; children: Snippet } = $props();
</script>

<button type="button" {onclick}>{@render children()}</button>

<style>
  button {
    min-height: 48px;
    padding: 6px 8px;
    border: 0;
    background: none;
    font-weight: 600;
    text-decoration: underline;
    text-underline-offset: 4px;
  }
</style>
