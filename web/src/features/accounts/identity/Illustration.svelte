<!-- A large icon over a sentence, in the free middle of an entry page. -->
<script lang="ts">
  import type { Component, Snippet } from 'svelte';

  let { icon: Icon, children }: { icon: Component<{ size: number }>; children: Snippet } = $props();
</script>

<div>
  <span><Icon size={48} /></span>
  <p>{@render children()}</p>
</div>

<style>
  div {
    display: flex;
    flex: 1;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 16px;
    text-align: center;
  }
  span {
    display: grid;
    place-items: center;
    width: 96px;
    height: 96px;
    border-radius: 50%;
    background: var(--sunken);
  }
  p :global(b) {
    display: block;
  }
</style>
