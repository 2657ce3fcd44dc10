<!-- A card of the home page that asks for something. `main` marks the one current action. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    label: string;
    main: boolean;
    head: Snippet;
    children: Snippet;
  }
  let { label, main, head, children }: Props = $props();
</script>

<section class={{ main }} aria-label={label}>
  <div>{@render head()}</div>
  {@render children()}
</section>

<style>
  section,
  div {
    display: flex;
    flex-direction: column;
    overflow-wrap: anywhere;
  }
  section {
    gap: 10px;
    padding: 16px;
    background: var(--surface);
    border: 1px solid var(--line);
    border-radius: var(--r-card);
  }
  .main {
    border: 2px solid var(--ink);
  }
  div {
    align-items: flex-start;
    gap: 2px;
  }
  div :global(h2) {
    font-weight: 700;
  }
</style>
