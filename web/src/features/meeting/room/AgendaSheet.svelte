<!-- The agenda, with the item at hand marked. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import type { Snippet } from 'svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { member } from '$texts/vi/member';
  import { roomSheets } from '$texts/vi/room-sheets';

  let { view, above, onclose }: { view: SessionView; above: Snippet; onclose: () => void } =
    $props();
  const s = texts(roomSheets);
  const m = texts(member);
</script>

<Sheet label={m('agenda')} title {above} {onclose}>
  <ol>
    {#each view.items as entry (entry.item.id)}
      <li class={{ now: entry.state === 'current' }}>
        <span class="time">{clock(entry.started_at ?? entry.expected_at)}</span>
        <span>
          {m('item', { number: entry.item.label, title: entry.item.title })}
          {#if entry.item.presenter_name}<span class="meta">
              ({entry.item.presenter_name})
            </span>{/if}
          {#if entry.state === 'done'}
            <span class="state ok"><Check size={18} />{s('itemDone')}</span>
          {:else if entry.state === 'current'}
            <span class="state">{s('itemNow')}</span>
          {:else if entry.state === 'postponed'}
            <span class="state warn">{s('itemPostponed', { why: entry.postponed_why })}</span>
          {/if}
        </span>
      </li>
    {/each}
  </ol>
</Sheet>

<style>
  ol {
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    overflow: hidden;
  }
  li {
    display: flex;
    gap: 16px;
    padding: 10px 14px;
    border-left: 5px solid transparent;
    line-height: 1.4;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .now {
    border-left-color: var(--red);
    background: var(--sunken);
    font-weight: 600;
  }
  .time {
    font-weight: 600;
    color: var(--ink-3);
  }
  .state {
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: 1rem;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
