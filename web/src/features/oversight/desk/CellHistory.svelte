<!-- One cell over the years: trends, each session, and what was sent to it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { access } from '$texts/vi/access';
  import { dispatches } from '$texts/vi/dispatches';
  import { figures } from '$texts/vi/figures';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Send from '../dispatches/Send.svelte';
  import ThreadList from '../dispatches/ThreadList.svelte';
  import AccessRequest from '$features/accounts/access/AccessRequest.svelte';
  import OfficerPage from '../portal/OfficerPage.svelte';
  import { cellPath, CHARTS } from './measures';
  import Summaries from '../portal/Summaries.svelte';
  import Trend from './Trend.svelte';

  let { peer, cell }: { peer: string; cell: string } = $props();
  const t = texts(figures);
  const say = texts(dispatches);
  const asks = texts(access);
  const to = $derived({ peer_id: peer, cell_id: cell, name: '' });
  const path = $derived(`/api/officer/cells/${cellPath(to)}/figures` as const);
  const found = resource(() => get(path));
  const sent = resource(() => get(`/api/officer/cells/${cellPath(to)}/dispatches`));
  /** The officer sees only figures: the cell is in a lower body, or has left theirs. */
  const closed = $derived(sent.code === 'dossier_of_others');
  sent.poll(() => !closed && 10_000);
  let request = $state<'none' | 'open' | 'sent'>('none');
  const asking = $derived(asks('grant.ask.cell', { name: found.value?.name ?? '' }));
</script>

<OfficerPage title={found.value?.name ?? t('history')} detail={found.value ? t('history') : ''}>
  <Loaded of={found}>
    {#snippet children({ sessions })}
      {#if !closed}
        <div><Send {to} onsent={sent.reload} /></div>
        <ErrorText text={sent.error} />
      {:else if request === 'sent'}
        <p role="status">{asks('grant.sent')}</p>
      {:else if sessions.some((one) => one.body_name)}
        <div><Button small onclick={() => (request = 'open')}>{asking}</Button></div>
      {/if}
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
      <Summaries {path} sessions={[...sessions].reverse()} />
    {/snippet}
  </Loaded>
</OfficerPage>
{#if request === 'open'}
  <AccessRequest
    title={asking}
    of={{ peer_id: peer, cell_id: cell }}
    onasked={() => (request = 'sent')}
    onclose={() => (request = 'none')}
  />
{/if}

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
