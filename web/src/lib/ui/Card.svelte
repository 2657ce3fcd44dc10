<!-- A bordered card that groups related content. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    /** Rows reach the border; each row brings its own padding. */
    rows?: boolean;
    ok?: boolean;
    label?: string;
    children: Snippet;
  }
  let { rows = false, ok = false, label, children }: Props = $props();
</script>

<section class={['card', { rows, ok }]} aria-label={label}>
  {@render children()}
</section>

<style>
  .card {
    background: var(--surface);
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    padding: 16px 18px;
  }
  .rows {
    padding: 0;
    overflow: hidden;
  }
  .ok {
    border: 1.5px solid var(--ok);
  }
</style>
