<!-- A paper's text as headings, paragraphs, lists and tables. Each block has its `data-block`. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import WideTable from '$lib/ui/WideTable.svelte';
  import { t } from '$texts/vi/reader';
  import DoubtMark from './DoubtMark.svelte';
  import { groupsOf, headingDepths, piecesOf } from './outline';
  import type { Paper, PaperText, TextBlock } from './paper';

  interface Props {
    paper: Paper;
    text: PaperText;
    /** The level of the page's heading above the paper. */
    under: number;
    marked: number | null;
    query: string;
    onpicture?: (page: number) => void;
  }
  let { paper, text, under, marked, query, onpicture }: Props = $props();
  const blocks = $derived(text.blocks);
  const depths = $derived(headingDepths(blocks));
  const tables = $derived(blocks.filter((block) => block.kind === 'table'));
  const current = (index: number) => (index === marked ? 'location' : undefined);
  const isHead = (row: TextBlock['rows'][number], y: number) =>
    y === 0 || (y === 1 && row.every((cell) => cell.bold || !cell.text));
</script>

<!-- prettier-ignore -->
{#snippet words(runs: TextBlock['runs'])}{#each piecesOf(runs, query) as { text, bold, found, first }, i (i)}{#if found}<mark class={{ bold }} data-first={first || undefined}>{text}</mark>{:else if bold}<b>{text}</b>{:else}{text}{/if}{/each}{/snippet}

<!-- prettier-ignore -->
{#snippet line(block: TextBlock)}{#if block.label}<span class="label">{block.label}</span>{' '}{/if}{@render words(block.runs)}{/snippet}

{#snippet doubts(block: TextBlock)}
  {#each block.doubts as doubt, i (i)}<DoubtMark {doubt} {paper} />{/each}
{/snippet}

{#snippet table(block: TextBlock)}
  <table>
    <tbody>
      {#each block.rows as row, y (y)}
        <tr>
          {#each row as cell, x (x)}
            {const wordy = $derived(
              cell.text.length > 24 || (y > 0 && cell.text.split(' ').length > 2),
            )}
            {#if isHead(row, y) && cell.text}
              <th scope="col" colspan={cell.columns} rowspan={cell.rows} class={{ wordy }}>
                {@render words([cell])}
              </th>
            {:else}
              <td colspan={cell.columns} rowspan={cell.rows} class={{ wordy }}>
                {@render words([cell])}
              </td>
            {/if}
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}

{#snippet single(index: number)}
  {const block = $derived(blocks[index]!)}
  {#if block.kind === 'table'}
    <div data-block={index} aria-current={current(index)}>
      <WideTable label={t('table', { n: tables.indexOf(block) + 1 })}>
        {@render table(block)}
      </WideTable>
    </div>
  {:else if depths[index]}
    <h2
      class={['heading', { title: block.level === 1 }]}
      aria-level={Math.min(6, under + depths[index])}
      data-block={index}
      aria-current={current(index)}
    >
      {@render line(block)}
    </h2>
  {:else}
    <p data-block={index} aria-current={current(index)}>{@render line(block)}</p>
  {/if}
  {@render doubts(block)}
{/snippet}

{#each groupsOf(blocks, text.unread) as { kind, members }, i (i)}
  {#if kind === 'picture'}
    {const page = $derived(members[0]!)}
    {#if onpicture}
      <p><Button small onclick={() => onpicture(page)}>{t('unread', { page })}</Button></p>
    {/if}
  {:else if kind === 'list'}
    <!-- Safari forgets that a list without bullets is one. -->
    <!-- svelte-ignore a11y_no_redundant_roles -->
    <ul role="list">
      {#each members as index (index)}
        {const block = $derived(blocks[index]!)}
        <li
          data-block={index}
          aria-current={current(index)}
          aria-level={block.level}
          class={{ inner: block.level > 1 }}
        >
          {@render line(block)}
          {@render doubts(block)}
        </li>
      {/each}
    </ul>
  {:else if kind !== 'single'}
    <div class={kind}>
      {#if kind === 'footnotes'}<b>{t('footnotes')}</b>{/if}
      {#each members as index (index)}{@render single(index)}{/each}
    </div>
  {:else}
    {@render single(members[0]!)}
  {/if}
{/each}

<style>
  [data-block] {
    margin: 0 -10px;
    padding: 0.3em 10px;
    border-radius: var(--r-control);
    font-size: 1em;
    line-height: 1.5;
  }
  [aria-current] {
    background: var(--sunken);
    box-shadow: inset 4px 0 var(--gold);
  }
  .heading {
    margin-top: 0.4em;
    font-weight: 700;
    line-height: 1.35;
  }
  .title {
    font-size: 1.15em;
  }
  .label,
  .bold {
    font-weight: 700;
  }
  mark {
    background: var(--ink);
    color: var(--surface);
  }
  mark:global([data-chosen]) {
    box-shadow: 0 5px var(--gold);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .inner {
    padding-left: calc(10px + 0.6em);
  }
  .aside {
    margin: 0.4em 0;
    color: var(--ink-2);
    font-size: max(1rem, 0.7em);
  }
  .aside [data-block] {
    padding-block: 0;
    line-height: 1.4;
  }
  .footnotes {
    margin-top: 0.8em;
    padding-top: 0.5em;
    border-top: 1px solid var(--line-strong);
    font-size: max(1rem, 0.85em);
  }
  table {
    border-collapse: collapse;
    font-size: max(1rem, 0.85em);
    overflow-wrap: normal;
  }
  th,
  td {
    padding: 0.3em 0.5em;
    border: 1px solid var(--line-strong);
    text-align: left;
    vertical-align: top;
    white-space: pre-line;
  }
  .wordy {
    min-width: 10em;
  }
  @container (min-width: 44rem) {
    [data-block] {
      margin-inline: -20px;
      padding-inline: 20px;
    }
    li[data-block] {
      padding-left: calc(20px + 1.6em);
      text-indent: -1.6em;
    }
    li.inner {
      padding-left: calc(20px + 2.8em);
    }
    li .label {
      display: inline-block;
      min-width: 1.35em;
      text-indent: 0;
    }
  }
</style>
