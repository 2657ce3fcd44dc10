<!-- Edits the cells of a draft's table, and adds or removes a row that has no cell merged downwards. -->
<script lang="ts">
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/draft-editor';
  import DraftTable from '$features/session/draft/DraftTable.svelte';
  import { MOST, type Rows } from '$features/session/draft/editing';
  import GrowingText from './GrowingText.svelte';

  interface Props {
    id: string;
    name: string;
    rows: Rows;
    tools: boolean;
    onchange: (rows: Rows) => void;
  }
  let { id, name, rows, tools, onchange }: Props = $props();
  let at = $state(0);
  const merged = $derived(
    rows.some((row, y) => y <= at && row.some((cell) => cell.rows > 1 && y + cell.rows > at)),
  );
  const replace = (y: number, ...by: Rows) =>
    onchange(rows.flatMap((row, n) => (n === y ? by : [row])));
  const write = (y: number, x: number, text: string) =>
    replace(
      y,
      rows[y]!.map((cell, n) => (n === x ? { ...cell, text } : cell)),
    );
  const add = () =>
    replace(
      at,
      rows[at]!,
      rows[at]!.map((cell) => ({ ...cell, text: '' })),
    );

  function remove() {
    replace(at);
    at = -1;
  }
</script>

<DraftTable {rows}>
  {#snippet cell(text, y, x)}
    <div onfocusin={() => (at = y)}>
      <GrowingText
        id={y || x ? undefined : id}
        label={t('cell', { name, row: y + 1, cell: x + 1 })}
        most={MOST.part}
        bind:value={() => text, (words) => write(y, x, words)}
      />
    </div>
  {/snippet}
</DraftTable>
<!-- The buttons keep their room while unused, so that entering the table moves nothing. -->
<div style:visibility={tools && rows[at] && !merged ? 'visible' : 'hidden'}>
  <ToolButton onclick={add}>{t('addRow')}</ToolButton>
  {#if rows.length > 1}<ToolButton onclick={remove}>{t('removeRow')}</ToolButton>{/if}
</div>
