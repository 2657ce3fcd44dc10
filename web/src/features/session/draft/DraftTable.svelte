<!-- A table of a draft resolution, with its changed cells. A wide one scrolls sideways. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import WideTable from '$lib/ui/WideTable.svelte';
  import { t } from '$texts/vi/draft-text';
  import type { Rows } from './editing';
  import { replaced } from './shown';
  import Words from './Words.svelte';

  interface Props {
    rows: Rows;
    old?: Rows | null;
    change?: string;
    /** In the place of a cell's words; it gets them and the cell's indexes. */
    cell?: Snippet<[string, number, number]>;
  }
  let { rows, old, change, cell }: Props = $props();
  const shape = (table: Rows) => table.map((row) => row.length).join();
  const reshaped = $derived(!!old && shape(old) !== shape(rows));
</script>

{#snippet table(now: Rows, was: Rows, how?: string)}
  <table>
    <tbody>
      {#each now as row, y (y)}
        <tr>
          {#each row as { text, columns, rows: height }, x (x)}
            {const before = $derived(how === 'inserted' ? '' : was[y]![x]!.text)}
            <td colspan={columns} rowspan={height} class={{ field: cell }}>
              {#if cell}{@render cell(text, y, x)}
              {:else}<Words runs={replaced(before, how === 'deleted' ? '' : text)} />{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}

<WideTable label={t('table')}>
  {#if reshaped}{@render table(old!, old!, 'deleted')}{/if}
  {@render table(rows, old ?? rows, reshaped ? 'inserted' : change)}
</WideTable>

<style>
  table {
    width: 100%;
    margin: 4px 0;
    border-collapse: collapse;
    font-size: max(1rem, 0.85em);
  }
  td {
    padding: 4px 8px;
    border: 1px solid var(--line-strong);
    vertical-align: top;
    white-space: pre-line;
    overflow-wrap: normal;
  }
  .field {
    min-width: 5em;
    padding: 0;
    white-space: normal;
  }
</style>
