<!-- A titled part of the stage or of a side panel. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    note?: string;
    children: Snippet;
  }
  let { title, note = '', children }: Props = $props();
  const id = $props.id();
</script>

<section aria-labelledby={id}>
  <header>
    <h2 {id}>{title}</h2>
    {#if note}<span class="meta">{note}</span>{/if}
  </header>
  <div class="body">{@render children()}</div>
</section>

<style>
  section {
    flex: none;
    display: flex;
    flex-direction: column;
    background: var(--surface);
  }
  section:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 12px;
    min-height: 48px;
    padding: 10px 20px;
    border-bottom: 1px solid var(--line);
  }
  h2 {
    font-size: 1.125rem;
  }
  .body {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 16px 20px;
  }
</style>
