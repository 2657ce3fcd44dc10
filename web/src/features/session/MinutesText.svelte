<!-- The text of the minutes, with its headings and tables. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import WideTable from '$lib/ui/WideTable.svelte';
  import { blocksOf } from './minutes-blocks';

  let { view }: { view: SessionView } = $props();
  const text = $derived(view.minutes_draft);
  const wording = $derived(view.wording);
</script>

<div>
  {#each blocksOf(text, wording) as block, at (at)}
    {#if block.kind === 'table' && block.rows.length === 1}
      <!-- A vote's counts stand one below another, to fit a phone. -->
      <table class="counts">
        <tbody>
          {#each block.head as cell, x (x)}
            <tr><th scope="row">{cell}</th><td>{block.rows[0]?.[x]}</td></tr>
          {/each}
        </tbody>
      </table>
    {:else if block.kind === 'table'}
      <WideTable label={block.head.join(', ')}>
        <table>
          <thead>
            <tr>
              {#each block.head as cell, x (x)}<th scope="col">{cell}</th>{/each}
            </tr>
          </thead>
          <tbody>
            {#each block.rows as row, y (y)}
              <tr>
                {#each row as cell, x (x)}<td>{cell}</td>{/each}
              </tr>
            {/each}
          </tbody>
        </table>
      </WideTable>
    {:else if block.kind === 'part'}<h2>{block.text}</h2>
    {:else if block.kind === 'item'}<h3>{block.text}</h3>
    {:else}<p>{block.text}</p>{/if}
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5em;
    line-height: 1.5;
  }
  h2,
  h3,
  p {
    font-size: 1em;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  h2 {
    margin-top: 0.5em;
    font-size: 1.1em;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  .counts {
    max-width: 24em;
  }
  th,
  td {
    padding: 4px 8px;
    border: 1px solid var(--line-strong);
    text-align: left;
    vertical-align: top;
    overflow-wrap: normal;
  }
</style>
