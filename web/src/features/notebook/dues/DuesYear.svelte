<!-- The year's dues at a glance. On a phone each name stands above its twelve months. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import { monthName } from '$lib/i18n/month';
  import Minus from '@lucide/svelte/icons/minus';
  import X from '@lucide/svelte/icons/x';
  import { t } from '$texts/vi/dues';
  import { range, stored, tally, type Line } from './sheet';

  let { lines }: { lines: Line[] } = $props();
  const MONTHS = range(1, 12);
  const ICONS = { paid: Check, unpaid: X, exempt: Minus };
  const counts = $derived(MONTHS.map((month) => tally(lines, [month])));

  /** Nobody is shown as unpaid for a month that nobody has recorded. */
  function stateOf(line: Line, month: number) {
    const [state, count] = [stored(line, month), counts[month - 1]];
    if (state !== 'unpaid') return state;
    if (!line.owed[month - 1]) return 'none';
    return count?.paid ? state : 'unrecorded';
  }
</script>

<p class="legend">
  {#each ['paid', 'unpaid', 'exempt'] as const as state (state)}
    {const Icon = $derived(ICONS[state])}
    <span><i class={state}><Icon size={18} /></i>{t(state)}</span>
  {/each}
</p>
<div class="table" role="table" aria-label={t('tab.year')}>
  <div class="row head" role="row">
    <span class="name" role="columnheader">{t('name')}</span>
    {#each MONTHS as month (month)}
      <span role="columnheader" aria-label={t('month', { month: monthName(month) })}>{month}</span>
    {/each}
  </div>
  {#each lines as line (line.id)}
    <div class="row" role="row">
      <span class="name" role="rowheader">{line.name}</span>
      {#each MONTHS as month (month)}
        {const state = $derived(stateOf(line, month))}
        <span class={state} role="cell" aria-label={t(state)}>
          {#if state !== 'none' && state !== 'unrecorded'}
            {const Icon = $derived(ICONS[state])}
            <Icon size={18} />
          {/if}
        </span>
      {/each}
    </div>
  {/each}
  <div class="row" role="row">
    <span class="name" role="rowheader"><b>{t('sum')}</b></span>
    {#each counts as { paid }, at (at)}<span role="cell">{paid || ''}</span>{/each}
  </div>
</div>

<style>
  .legend,
  .legend span {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    font-size: 1rem;
  }
  .legend {
    gap: 6px 16px;
    margin-bottom: 8px;
  }
  .table {
    padding: 0 8px;
    border-radius: var(--r-tile);
    background: var(--surface);
  }
  .row {
    display: grid;
    grid-template-columns: repeat(12, minmax(0, 1fr));
    gap: 2px;
    padding: 5px 0;
    border-bottom: 1px solid var(--line);
    font-size: min(1rem, 4.4vw);
  }
  .head {
    position: sticky;
    top: 0;
    background: var(--surface);
    font-weight: 600;
  }
  .row span,
  i {
    display: grid;
    place-items: center;
    min-height: 26px;
    border-radius: 4px;
  }
  i {
    width: 26px;
  }
  .row .name {
    grid-column: 1 / -1;
    justify-items: start;
    font-size: 1.0625rem;
  }
  .paid {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .unpaid {
    background: var(--warn);
    color: var(--surface);
  }
  .exempt {
    background: var(--sunken);
  }
  .unrecorded {
    border: 1px dashed var(--line);
  }
  @media (min-width: 48em) {
    .row {
      grid-template-columns: 15rem repeat(12, minmax(0, 1fr));
    }
    .row .name {
      grid-column: auto;
      padding-left: 8px;
    }
  }
</style>
