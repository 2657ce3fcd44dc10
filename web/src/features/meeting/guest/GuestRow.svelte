<!-- A guest in a list: name, details and buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { name, details, children }: { name: string; details: string; children: Snippet } = $props();
</script>

<div role="group" aria-label={name}>
  <p><b>{name}</b><br /><span class="meta">{details}</span></p>
  {@render children()}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  p {
    width: 100%;
    overflow-wrap: anywhere;
  }
</style>
