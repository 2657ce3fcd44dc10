<!-- All cells in a month or a year; sessions in which most stands out come first. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { monthName } from '$lib/i18n/month';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import { go, router } from '$lib/browser/router.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { figures } from '$texts/vi/figures';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { countCells } from '../dispatches/addressees';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import Summaries from '../portal/Summaries.svelte';
  import ReportSections from './ReportSections.svelte';

  const t = texts(figures);
  const FIRST_YEAR = 2022; // of any rules
  const MANY_CELLS = 300;
  const [, thisMonth, thisYear] = day(new Date()).split('/');
  const period = $derived(/ky=([\d-]+)/.exec(router.search)?.[1] ?? `${thisYear}-${thisMonth}`);
  const [year = '', month = 'all'] = $derived(period.split('-'));
  const path = $derived(`/api/officer/periods/${period}/figures` as const);
  const known = resource(() => get('/api/officer/cells'));
  const bodies = $derived([
    ...(known.value?.cells.some((one) => one.cell_id)
      ? [{ value: 'own', label: t('body.own') }]
      : []),
    ...(known.value?.bodies ?? []).map((one) => ({ value: one.id, label: one.name })),
    { value: 'all', label: t('body.all') },
  ]);
  const chosen = $derived(/cap=([\w-]+)/.exec(router.search)?.[1]);
  /** A whole province takes seconds to read, so a long list begins with its first part. */
  const many = $derived(!!known.value?.bodies?.length && countCells(known.value) > MANY_CELLS);
  const body = $derived(chosen ?? (many ? bodies[0]!.value : 'all'));
  const query = $derived(body === 'all' ? '' : `?body=${body}`);
  const found = resource(
    () => (known.value || known.error ? get(`${path}${query}` as typeof path) : null),
    { clear: true },
  );
  function show(year: string, month: string, part = chosen) {
    const when = month === 'all' ? year : `${year}-${month}`;
    go(`${router.path}?ky=${when}${part ? `&cap=${part}` : ''}`, { replace: true });
  }

  const months = Array.from({ length: 13 }, (_, n) =>
    n
      ? { value: String(n).padStart(2, '0'), label: t('month.n', { n: monthName(n) }) }
      : { value: 'all', label: t('month.all') },
  );
  const years = Array.from({ length: Number(thisYear) - FIRST_YEAR + 1 }, (_, n) =>
    String(Number(thisYear) - n),
  ).map((value) => ({ value, label: value }));
</script>

<WorkPage title={t('title')} detail={found.value?.name}>
  <ReportSections {period} figures />
  <div>
    <Select label={t('month')} options={months} bind:value={() => month, (to) => show(year, to)} />
    <Select label={t('year')} options={years} bind:value={() => year, (to) => show(to, month)} />
    {#if known.value?.bodies?.length}
      <span>
        <Select
          label={t('body')}
          options={bodies}
          bind:value={() => body, (to) => show(year, month, to)}
        />
      </span>
    {/if}
  </div>

  <Loaded of={found}>
    {#snippet children({ sessions })}
      <Summaries
        named
        {path}
        {query}
        sessions={[...sessions].sort((a, b) => b.anomalies.length - a.anomalies.length)}
      />
    {/snippet}
  </Loaded>
</WorkPage>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 200px));
    gap: 12px;
  }
  span {
    grid-column: 1 / -1;
  }
</style>
