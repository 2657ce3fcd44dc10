<!-- The count of a secret ballot, and what it comes to for each name. -->
<script lang="ts">
  import type { CountSheet, PaperVote } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { t } from '$texts/vi/paper';
  import { PAPERS } from './paper';

  let { live, paper, sheet }: { live: LiveSession; paper: PaperVote; sheet: CountSheet } = $props();
  const onDevices = $derived(paper.method === 'devices');
  const TONES: Record<string, string> = {
    passed: 'ok',
    elected: 'ok',
    tied: 'warn',
    unclassed: 'warn',
  };
</script>

<dl>
  {#each PAPERS.slice(onDevices ? 1 : 0) as name (name)}
    <div>
      <dt>{t(onDevices && name === 'returned' ? 'received' : name)}</dt>
      <dd>{sheet[name]}</dd>
    </div>
  {/each}
</dl>
<ul>
  {#each paper.rows as row, at (at)}
    {const person = $derived(paper.names[at])}
    <li>
      <p class="who">
        {#if person}<b>{live.name(person)}</b>{/if}
        <b class={TONES[row.verdict] ?? 'second'}>{row.words}</b>
      </p>
      <p>
        {#each paper.columns as column, place (column)}
          <span class="second">{column}: <b class="n">{sheet.marks[at]?.[place]}</b></span>
        {/each}
      </p>
    </li>
  {/each}
</ul>

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 4px 12px;
    margin: 0;
    padding: 8px 12px;
    background: var(--sunken);
    border-radius: var(--r-small);
  }
  dt {
    font-size: 0.9375rem;
    color: var(--ink-2);
  }
  dd {
    margin: 0;
    font-size: 1.5rem;
    font-weight: 700;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding: 8px 0;
    border-bottom: 1px solid var(--line);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  .who {
    justify-content: space-between;
  }
  .n {
    color: var(--ink);
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
