<!-- A row of the people list: full name and present status. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Medal from '@lucide/svelte/icons/medal';

  interface Props {
    name: string;
    detail?: string;
    honour?: string;
    current?: boolean;
    /** At the far right: connection quality, place, or one button. */
    end?: Snippet;
  }
  let { name, detail = '', honour = '', current = false, end }: Props = $props();
</script>

<div class={['row', { current }]}>
  <div class="who">
    <span class="name">{name}</span>
    {#if detail || honour}
      <span class="detail">
        {detail}
        {#if honour}<span class="honour"><Medal size={16} />{honour}</span>{/if}
      </span>
    {/if}
  </div>
  {#if end}<span class="end">{@render end()}</span>{/if}
</div>

<style>
  .row {
    display: flex;
    align-items: center;
    gap: 14px;
    min-height: 56px;
    padding: 8px var(--side);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  .current {
    background: var(--sunken);
  }
  .who {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
  }
  .name {
    font-weight: 500;
    line-height: 1.3;
  }
  .detail {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    font-size: 1rem;
    line-height: 1.35;
    color: var(--ink-3);
  }
  .honour {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    font-weight: 600;
    color: var(--gold-ink);
  }
  .end {
    font-size: 1rem;
    color: var(--ink-2);
  }
</style>
