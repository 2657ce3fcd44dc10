<!-- Fits a video tile into a header line. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { children }: { children: Snippet } = $props();
</script>

<div>{@render children()}</div>

<style>
  div {
    flex: none;
    display: grid;
    grid-template: 40px / 52px;
  }
  div :global(.tile .frame) {
    padding: 0;
  }
  div :global(.tile .frame .disc) {
    margin: 0;
    width: 36px;
    height: 36px;
    font-size: 16px;
  }
  div :global(.tile .frame .paused) {
    display: none;
  }
</style>
