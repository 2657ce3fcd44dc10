<!-- All cells in a month or a year; sessions in which most stands out come first. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/resource.svelte';
  import { go, router } from '$lib/router.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { figures } from '$texts/vi/figures';
  import Loaded from '$lib/ui/Loaded.svelte';
  import OfficerPage from './OfficerPage.svelte';
  import Summaries from './Summaries.svelte';

  const t = texts(figures);
  const FIRST_YEAR = 2022; // of any rules
  const [, thisMonth, thisYear] = day(new Date()).split('/');
  const period = $derived(/ky=([\d-]+)/.exec(router.search)?.[1] ?? `${thisYear}-${thisMonth}`);
  const [year = '', month = 'all'] = $derived(period.split('-'));
  const path = $derived(`/api/officer/periods/${period}/figures` as const);
  const found = resource(() => get(path), { clear: true });
  const show = (year: string, month: string) =>
    go(`${router.path}?ky=${month === 'all' ? year : `${year}-${month}`}`, { replace: true });

  const months = Array.from({ length: 13 }, (_, n) =>
    n
      ? { value: String(n).padStart(2, '0'), label: t('month.n', { n }) }
      : { value: 'all', label: t('month.all') },
  );
  const years = Array.from({ length: Number(thisYear) - FIRST_YEAR + 1 }, (_, n) =>
    String(Number(thisYear) - n),
  ).map((value) => ({ value, label: value }));
</script>

<OfficerPage title={t('title')} detail={found.value?.name}>
  <div>
    <Select label={t('month')} options={months} bind:value={() => month, (to) => show(year, to)} />
    <Select label={t('year')} options={years} bind:value={() => year, (to) => show(to, month)} />
  </div>

  <Loaded of={found}>
    {#snippet children({ sessions })}
      <Summaries
        named
        {path}
        sessions={[...sessions].sort((a, b) => b.anomalies.length - a.anomalies.length)}
      />
    {/snippet}
  </Loaded>
</OfficerPage>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 200px));
    gap: 12px;
  }
</style>
