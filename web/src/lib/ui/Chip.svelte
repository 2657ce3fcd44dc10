<!-- A status chip: one word with its icon, never colour alone. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    kind?: 'quiet' | 'line' | 'ok' | 'warn' | 'stage' | 'gold';
    icon?: Snippet;
    children: Snippet;
  }
  let { kind = 'quiet', icon, children }: Props = $props();
</script>

<span class={['chip', kind]}>
  {@render icon?.()}
  <span>{@render children()}</span>
</span>

<style>
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    min-height: 28px;
    padding: 3px 10px;
    border: 1.5px solid transparent;
    border-radius: var(--r-chip);
    font-size: 1rem;
    font-weight: 600;
    line-height: 1.3;
  }
  .quiet {
    background: var(--sunken);
    color: var(--ink-2);
  }
  .line {
    background: var(--surface);
    border-color: var(--line-strong);
  }
  .ok {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .warn {
    background: var(--warn-tint);
    color: var(--warn);
  }
  .gold {
    padding: 0;
    color: var(--gold-ink);
  }
  .stage {
    background: var(--stage);
    color: var(--on-stage);
  }
</style>
