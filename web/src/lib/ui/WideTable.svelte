<!-- Scrolls a table sideways and says when it is cut off, because phones draw no scrollbar. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '$texts/vi/wide-table';

  let { label, children }: { label: string; children: Snippet } = $props();
  let available = $state(0);
  let needed = $state(0);

  function revealChange(frame: HTMLElement) {
    const cell = frame.querySelector('ins, del')?.closest('td');
    if (cell && needed > available)
      frame.scrollLeft = cell.offsetLeft + cell.offsetWidth - available;
  }
</script>

<div class="outer">
  {#if needed > available + 1}<p>{t('swipe')}</p>{/if}
  <!-- A scrolling region must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="frame"
    role="group"
    aria-label={label}
    tabindex="0"
    bind:clientWidth={available}
    {@attach revealChange}
  >
    <div class="inner" bind:clientWidth={needed}>{@render children()}</div>
  </div>
</div>

<style>
  .outer {
    width: 0;
    min-width: 100%;
  }
  .frame {
    position: relative;
    overflow-x: auto;
  }
  .inner {
    min-width: min-content;
  }
  p {
    font-size: 1rem;
    font-weight: 600;
    color: var(--warn);
  }
</style>
