<!-- A button that shows or hides something which stands elsewhere in the layout. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';

  let { open = $bindable(), children }: { open: boolean; children: Snippet } = $props();
  const Icon = $derived(open ? ChevronDown : ChevronRight);
</script>

<button class="disclosure" aria-expanded={open} onclick={() => (open = !open)}>
  <Icon size={18} /><span>{@render children()}</span>
</button>

<style>
  button {
    position: relative;
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 46px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink-2);
    font-size: 1rem;
    font-weight: 600;
    text-align: left;
  }
  button > :global(svg) {
    flex: none;
  }
</style>
