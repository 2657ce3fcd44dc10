<!-- The officer's month: at most three urgent cards, then every cell, and the next step. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { router } from '$lib/browser/router.svelte';
  import { texts } from '$lib/i18n';
  import { writtenMonth } from '$lib/i18n/month';
  import { clock } from '$lib/i18n/format';
  import { matchesText } from '$lib/i18n/search';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import { desk } from '$texts/vi/desk';
  import { t as firstMonth } from '$texts/vi/first-month';
  import { t } from '$texts/vi/officer';
  import Notices from '$features/accounts/identity/Notices.svelte';
  import { cellPath } from '../desk/measures';
  import Send from '../dispatches/Send.svelte';
  import { addressOf, nextStep } from '../first_month/steps';
  import StepStrip from '../first_month/StepStrip.svelte';
  import { useInbox } from '../inbox/inbox.svelte';
  import Items from '../inbox/Items.svelte';
  import { written } from '../monthly_summaries/month';
  import Cards from './Cards.svelte';
  import { followBoard } from './feed.svelte';
  import MonthChoice from './MonthChoice.svelte';
  import NextStep from './NextStep.svelte';
  import OthersCell from './OthersCell.svelte';
  import { cardRows, FILTERS, hasDossier, monthRows, nextRow, type Row } from './rows';
  import SessionTable from './SessionTable.svelte';

  const TABS = ['all', 'pending', 'missing', 'returned', 'accepted', 'reported'] as const;
  type Tab = (typeof TABS)[number];
  /** The inbox lists them all. */
  const MOST_RECOVERIES = 3;
  const say = texts(desk);
  const inbox = useInbox();
  const feed = followBoard();
  const board = $derived(feed.board);
  const firstMonths = resource(() => get('/api/officer/first-months')).poll(30_000);
  const newCells = $derived(firstMonths.value?.cells ?? []);

  const query = $derived(new URLSearchParams(router.search));
  const latest = $derived(board?.month.split('/').reverse().join('-') ?? '');
  const month = $derived(query.get('thang')?.match(/^2\d{3}-(0[1-9]|1[0-2])$/)?.[0] ?? latest);
  const tab = $derived(TABS.find((name) => name === query.get('loc')) ?? 'all');
  const show = (month: string, tab: Tab) =>
    router.refine(`?loc=${tab}${month === latest ? '' : `&thang=${month}`}`);

  const path = $derived(`/api/officer/periods/${month}/figures` as const);
  const period = resource(() => (month ? get(`${path}?body=own` as typeof path) : null), {
    clear: true,
  });
  // Without its reports, an earlier month would read as one in which no cell met.
  const known = $derived(month === latest || !!period.value);
  const { sessions, cells, others, pending } = $derived(
    board && known
      ? monthRows(board, period.value?.sessions ?? [], written(month))
      : { sessions: [], cells: [], others: [], pending: [] },
  );
  // A report's figures are computed shortly after it arrives.
  period.poll(() =>
    cells.some((row) => row.status === 'received' && !row.summary) ? 10_000 : 120_000,
  );

  let wanted = $state('');
  const rowsOf = (tab: Tab): Row[] =>
    tab === 'all' ? cells : tab === 'pending' ? pending : cells.filter(FILTERS[tab]);
  const tabs = $derived(
    TABS.filter((one) => one !== 'reported' || one === tab || rowsOf(one).length),
  );
  const matches = ({ name, tile }: Row) =>
    matchesText([name, tile?.title, tile?.item, tile?.number].join(' '), wanted);
  const rows = $derived(rowsOf(tab).filter(matches));
  const next = $derived(nextRow(sessions));
  const ofOthers = $derived(
    new Map(board?.tiles.filter((tile) => !tile.followed).map((tile) => [cellPath(tile), tile])),
  );
</script>

{#if !board}
  <main class="page" aria-busy={!feed.error}>
    {#if feed.error}<Banner urgent title={feed.error} />{:else}<p>{say('board.loading')}</p>{/if}
  </main>
{:else}
  <WorkPage
    title={t('month', { month: writtenMonth(month) })}
    detail={cells.length
      ? t('month.sum', {
          committee: board.committee,
          n: cells.filter(hasDossier).length,
          of: cells.length,
        })
      : board.committee}
  >
    {#snippet afterTitle()}<MonthChoice
        {latest}
        bind:value={() => month, (to) => show(to, tab)}
      />{/snippet}
    {#snippet chips()}
      <Button small kind="quiet" href="/cap-tren/lich">{t('calendar')}</Button>
      <Send onsent={firstMonths.reload} />
    {/snippet}
    {#if feed.link === 'lost'}<Banner
        title={say('board.lost', { time: clock(board.updated_at) })}
      />{/if}
    <Notices />
    <ErrorText text={known ? period.outage : period.error} />
    <Items items={inbox.recoveries.slice(0, MOST_RECOVERIES)} />
    <Cards rows={cardRows(sessions)} {next} />
    {#each newCells as cell (addressOf(cell))}<StepStrip month={cell} />{/each}
    {#if firstMonths.value?.more}<p class="meta">{firstMonth('more')}</p>{/if}
    <ErrorText text={firstMonths.outage} />
    {#if others.length}
      <Card rows>
        <details>
          <summary>{t('otherSessions', { n: others.length })}</summary>
          <SessionTable
            rows={others.filter(matches)}
            empty={say('board.search.none', { text: wanted })}
          />
        </details>
      </Card>
    {/if}
    <Card rows>
      <div class="filters">
        <Tabs
          label={t('status')}
          panel="cells"
          tabs={tabs.map((value) => ({
            value,
            label: t(`filter.${value}`),
            count: rowsOf(value).length,
          }))}
          bind:value={() => tab, (to) => show(month, to)}
        />
        <input
          type="search"
          aria-label={say('board.search')}
          placeholder={say('board.search')}
          bind:value={wanted}
        />
      </div>
      <div role="tabpanel" id="cells-{tab}" aria-labelledby="cells-tab-{tab}">
        <SessionTable
          {rows}
          empty={wanted
            ? say('board.search.none', { text: wanted })
            : say(known ? 'board.none' : 'board.loading')}
        >
          {#snippet below(row)}
            {const tile = $derived(ofOthers.get(cellPath(row)))}
            {#if tile}<OthersCell {tile} />{/if}
          {/snippet}
        </SessionTable>
      </div>
    </Card>
  </WorkPage>
  {#if next}
    <NextStep row={next} named />
  {:else if inbox.items.length}
    <NextStepBar title={t('step.inbox', { n: inbox.items.length })} brief>
      {#snippet step()}<Button kind="primary" href="/cap-tren/hop-thu">
          {t('open.inbox')}
        </Button>{/snippet}
    </NextStepBar>
  {:else if newCells[0]}
    {const cell = $derived(newCells[0])}
    <NextStepBar title="{firstMonth('of')} {cell.cell_name}" brief>
      {#snippet step()}
        <Button kind="primary" href={addressOf(cell)}>{firstMonth(nextStep(cell))}</Button>
      {/snippet}
    </NextStepBar>
  {/if}
{/if}

<style>
  summary {
    padding: 12px 20px;
    font-size: 1rem;
    font-weight: 600;
    cursor: pointer;
  }
  .filters {
    display: flex;
    flex-wrap: wrap;
  }
  .filters > :global([role='tablist']) {
    flex: 99 1 auto;
  }
  input {
    flex: 1 1 14rem;
    min-width: 0;
    min-height: 45px;
    margin-left: -1px;
    padding: 0 14px;
    border: solid var(--line);
    border-width: 0 0 1px 1px;
    background: none;
    font-size: 1rem;
    outline-offset: -3px;
  }
  input::placeholder {
    color: var(--ink-3);
  }
</style>
