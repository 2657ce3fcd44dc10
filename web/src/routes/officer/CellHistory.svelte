<!-- One cell over the years: trends, each session, and what was sent to it. -->
<script lang="ts">
  import type { History, Threads } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { dispatches } from '$texts/vi/dispatches';
  import { figures } from '$texts/vi/figures';
  import { Loading } from '../admin/loading.svelte';
  import Part from '../admin/Part.svelte';
  import Send from '../dispatches/Send.svelte';
  import ThreadList from '../dispatches/ThreadList.svelte';
  import DeskPage from './DeskPage.svelte';
  import { cellPath, CHARTS } from './measures';
  import Summaries from './Summaries.svelte';
  import Trend from './Trend.svelte';

  let { peer, cell }: { peer: string; cell: string } = $props();
  const t = texts(figures);
  const say = texts(dispatches);
  const to = $derived({ peer_id: peer, cell_id: cell, name: '' });
  const found = $derived(new Loading<History>(`/api/officer/cells/${cellPath(to)}/figures`));
  const sent = $derived(new Loading<Threads>(`/api/officer/cells/${cellPath(to)}/dispatches`));
  $effect(() => sent.follow());
</script>

<DeskPage title={found.value?.name ?? t('history')} detail={found.value ? t('history') : ''}>
  <Part of={found}>
    {#snippet children({ sessions })}
      <div><Send {to} onsent={sent.load} /></div>
      {#if sent.value?.threads.length}
        <details>
          <summary>{say('sent')} ({sent.value.threads.length})</summary>
          <ThreadList threads={sent.value.threads} />
        </details>
      {/if}
      {#if sessions.length}
        <div class="trends">
          {#each CHARTS as measures, n (n)}<Trend {measures} {sessions} />{/each}
        </div>
      {/if}
      <Summaries path={found.path} sessions={[...sessions].reverse()} />
    {/snippet}
  </Part>
</DeskPage>

<style>
  .trends {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr));
    gap: 12px;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
