<!-- A body's cells, each with where it came from. With `chosen`, any of them can be ticked. -->
<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import type { CellOfBody } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { matchesText } from '$lib/i18n/search';
  import Field from '$lib/ui/Field.svelte';
  import { bodies } from '$texts/vi/bodies';
  import { keyOf, SHORT } from './changes';
  import LongList from './LongList.svelte';

  let { cells, chosen }: { cells: CellOfBody[]; chosen?: SvelteSet<string> } = $props();
  const t = texts(bodies);
  let typed = $state('');
  const found = $derived(cells.filter((one) => matchesText(one.name, typed)));

  function tick(some: CellOfBody[], on: boolean) {
    for (const one of some) chosen?.[on ? 'add' : 'delete'](keyOf(one));
  }
</script>

{#snippet box(some: CellOfBody[], words: string)}
  <label>
    <input
      type="checkbox"
      bind:checked={() => some.every((one) => chosen?.has(keyOf(one))), (on) => tick(some, on)}
    />
    {words}
  </label>
{/snippet}

{#if cells.length > SHORT}<Field label={t('cells.find')} type="search" bind:value={typed} />{/if}
{#if chosen && found.length > 1}{@render box(found, t('cells.all', { n: found.length }))}{/if}
<LongList items={found} key={keyOf}>
  {#snippet row(cell)}
    <div>
      {#if chosen}{@render box([cell], cell.name)}{:else}{cell.name}{/if}
      {#each cell.history as move, at (at)}
        <span class="meta">
          {move.subject}. {t('history.since', { ...move, day: day(move.day ?? '') })}
        </span>
      {/each}
    </div>
  {/snippet}
</LongList>

<style>
  label {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 48px;
  }
  div label {
    margin-block: -8px;
  }
  input {
    flex: none;
    width: 24px;
    height: 24px;
    accent-color: var(--ink);
  }
</style>
