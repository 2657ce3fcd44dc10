<!-- One cell for an officer: its year, what needs attention, its sessions, members and messages. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { router } from '$lib/browser/router.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import { figures } from '$texts/vi/figures';
  import { t } from '$texts/vi/officer';
  import Send from '../dispatches/Send.svelte';
  import ThreadList from '../dispatches/ThreadList.svelte';
  import { hallPage } from '../enrolment/enrolments';
  import { useInbox } from '../inbox/inbox.svelte';
  import Items from '../inbox/Items.svelte';
  import CallCell from '../portal/CallCell.svelte';
  import { followBoard } from '../portal/feed.svelte';
  import NextStep from '../portal/NextStep.svelte';
  import OthersCell from '../portal/OthersCell.svelte';
  import { byUrgency, newestFirst, nextRow, sessionRows } from '../portal/rows';
  import SessionTable from '../portal/SessionTable.svelte';
  import Summaries from '../portal/Summaries.svelte';
  import Register from '../register/Register.svelte';
  import Attention from './Attention.svelte';
  import { cellPath, CHARTS } from './measures';
  import Trend from './Trend.svelte';
  import YearChart from './YearChart.svelte';

  let { peer, cell }: { peer: string; cell: string } = $props();
  const ids = $derived({ peer_id: peer, cell_id: cell });
  const path = $derived(cellPath(ids));
  const base = $derived(`/api/officer/cells/${path}` as const);
  const hall = $derived(hallPage(peer, cell));
  const history = resource(() => get(`${base}/figures`)).poll(60_000);
  const sent = resource(() => get(`${base}/dispatches`));
  const register = resource(() => get(`${base}/register`));
  const enrolments = resource(() => get(`${base}/enrolments`));
  const feed = followBoard();
  const inbox = useInbox();

  /** The officer sees only figures: the cell is in a lower body, or has left theirs. */
  const restricted = $derived(sent.code === 'dossier_of_others');
  const name = $derived(history.value?.name ?? register.value?.cell.name ?? t('cell'));
  const sessions = $derived(history.value?.sessions ?? []);
  const rows = $derived(
    sessionRows(feed.board, sessions)
      .filter((row) => row.status !== 'idle' && cellPath(row) === path)
      .sort(newestFirst),
  );
  const next = $derived(restricted ? undefined : nextRow([...rows].sort(byUrgency)));
  const waiting = $derived(
    inbox.items.filter(
      ({ about }) => about === path || rows.some((row) => row.session_id === about),
    ),
  );

  const detail = $derived.by(() => {
    if (!register.value?.members.length) return '';
    const { members, offices } = register.value;
    const official = members.filter((member) => member.standing.official).length;
    const counts = t('cell.members', { official, probationary: members.length - official });
    const secretary = offices[0]?.holders.find((holder) => holder.role === 'secretary');
    return secretary ? `${counts} ${t('cell.secretary', { name: secretary.name })}` : counts;
  });

  const tabs = $derived(
    [
      { value: 'buoi-hop' as const, count: rows.length },
      { value: 'dang-vien' as const, count: register.value?.members.length, hidden: restricted },
      { value: 'y-kien' as const, mark: waiting.length, hidden: restricted },
      { value: 'so-lieu' as const },
    ]
      .filter(({ hidden }) => !hidden)
      .map((tab) => ({ ...tab, label: t(`tab.${tab.value}`) })),
  );
  const asked = $derived(new URLSearchParams(router.search).get('phan'));
  const tab = $derived(tabs.find(({ value }) => value === asked)?.value ?? 'buoi-hop');
  sent.poll(() => tab === 'y-kien' && 10_000);
  register.poll(() => tab === 'dang-vien' && 10_000);

  // On a phone, the tab that a link asks for is below the first screen.
  const loaded = $derived(!!history.value && !!register.value);
  $effect(() => {
    if (asked && loaded)
      document.getElementById(`cell-tab-${tab}`)?.scrollIntoView({ block: 'nearest' });
  });
</script>

<WorkPage title={name} {detail}>
  {#snippet chips()}
    <CallCell tile={feed.board?.tiles.find((tile) => cellPath(tile) === path)} />
    {#if sent.value}
      <Send to={{ ...ids, name: '' }} onsent={sent.reload} />
    {:else if restricted && sessions.some((session) => session.body_name)}
      <OthersCell tile={{ ...ids, name }} />
    {/if}
  {/snippet}
  <div class="overview">
    {#if sessions.length}
      <div class="year">
        <YearChart {sessions} level={history.value?.attendance_percent ?? null} />
      </div>
    {/if}
    {#if register.value}
      <div>
        <Attention
          {hall}
          register={register.value}
          members={enrolments.value?.members ?? []}
          {waiting}
        />
      </div>
    {/if}
  </div>
  <Card rows>
    <Tabs
      label={name}
      panel="cell"
      {tabs}
      bind:value={() => tab, (to) => router.refine(`?phan=${to}`)}
    />
    <div
      class={{ padded: tab !== 'buoi-hop' || !history.value }}
      role="tabpanel"
      id="cell-{tab}"
      aria-labelledby="cell-tab-{tab}"
    >
      {#if tab === 'dang-vien'}
        <Register found={register} {hall} />
      {:else if tab === 'y-kien'}
        <Items items={waiting} />
        <h2>{texts(dispatches)('sent')}</h2>
        <Loaded of={sent}>
          {#snippet children({ threads })}
            {#if threads.length}<ThreadList {threads} />{:else}<p class="second">
                {t('sent.none')}
              </p>{/if}
          {/snippet}
        </Loaded>
      {:else}
        <Loaded of={history}>
          {#if tab === 'buoi-hop'}
            <SessionTable {rows} ofCell empty={texts(figures)('none')} />
          {:else}
            {#if sessions.length}
              <div class="trends">
                {#each CHARTS as measures, n (n)}<Trend {measures} {sessions} />{/each}
              </div>
            {/if}
            <Summaries path="{base}/figures" sessions={[...sessions].reverse()} />
          {/if}
        </Loaded>
      {/if}
    </div>
  </Card>
</WorkPage>
{#if next}<NextStep row={next} />{/if}

<style>
  .overview {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  .overview > div {
    display: grid;
    flex: 1 1 21rem;
    grid-template-columns: minmax(0, 1fr);
    min-width: 0;
  }
  .overview > .year {
    flex: 99 1 36rem;
  }
  :global([id^='cell-tab-']) {
    scroll-margin-bottom: 35vh;
  }
  .padded {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 16px min(20px, 2vw);
  }
  .trends {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr));
    gap: 12px;
  }
</style>
