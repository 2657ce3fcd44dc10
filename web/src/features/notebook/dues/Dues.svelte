<!-- The cell's record of dues: a sheet of names for some months, and the year at a glance. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { monthName } from '$lib/i18n/month';
  import { get, post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from '$texts/vi/dues';
  import { inRollOrder } from '$features/session/console/marks';
  import DuesSheet from './DuesSheet.svelte';
  import DuesYear from './DuesYear.svelte';
  import { changes, range, tally, type Marks } from './sheet';

  /** Null: the present one, by the server's clock. */
  let year = $state<number | null>(null);
  let picked = $state<[number, number] | null>(null);
  let tab = $state<'enter' | 'year'>('enter');
  let marks = $state.raw<Marks>({});
  let saved = $state(false);
  const book = resource(
    () => (cell.leads ? get(`/api/cells/${cell.id}/dues/${year ?? 'now'}`) : null),
    { clear: true },
  );
  const action = new Action();

  const lines = $derived(inRollOrder(book.value?.members ?? []));
  const now = $derived(book.value?.this_month ?? 1);
  const [from, to] = $derived(picked ?? [now, now]);
  const months = $derived(range(from, to));
  const unsaved = $derived(changes(lines, marks));
  const count = $derived(tally(lines, months, marks));
  const counted = $derived(t(count.exempt ? 'count.exempt' : 'count', count));
  const options = (numbers: number[]) => numbers.map((n) => ({ value: `${n}`, label: `${n}` }));
  // While marks are unsaved the page keeps what it has read, so that a conflict is noticed.
  book.poll(() => !unsaved.length && 15_000);

  const save = () =>
    action.run(async () => {
      const [url, sent] = [`/api/cells/${cell.id}/dues/${book.value?.year}` as const, marks];
      try {
        book.value = await post(url, { changes: unsaved });
      } catch (error) {
        await book.reload();
        throw error;
      }
      if (marks === sent) marks = {};
      saved = true;
      scrollTo(0, 0);
    });

  function mark(now: Marks) {
    marks = now;
    saved = false;
    action.error = '';
  }
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<Unsaved when={() => unsaved.length > 0} />
<main class="page wide">
  <header>
    <h1>{t('title')}</h1>
    <p class="second">{t('lead')}</p>
  </header>
  {#if !cell.leads}
    <Banner kind="quiet" title={t('leaders')} />
  {:else}
    <Loaded of={book}>
      {#snippet children(value)}
        {#if saved}<Banner kind="ok" title={t('saved')} />{/if}
        <div class="tools">
          <div class="tabs">
            <Tabs
              label={t('title')}
              tabs={(['enter', 'year'] as const).map((one) => ({
                value: one,
                label: t(`tab.${one}`),
              }))}
              bind:value={tab}
              panel="dues"
            />
          </div>
          <div class="months">
            {#if tab === 'enter'}
              <Select
                small
                label={t('from')}
                options={options(range(1, 12))}
                bind:value={() => `${from}`, (n) => (picked = [+n, Math.max(+n, to)])}
              />
              <Select
                small
                label={t('to')}
                options={options(range(1, 12))}
                bind:value={() => `${to}`, (n) => (picked = [Math.min(from, +n), +n])}
              />
            {/if}
            <!-- Unsaved marks belong to the year that is shown. -->
            <Select
              small
              label={t('year')}
              options={options(
                unsaved.length ? [value.year] : range(value.this_year - 5, value.this_year + 1),
              )}
              bind:value={
                () => `${value.year}`,
                (n) => {
                  mark({});
                  year = +n;
                }
              }
            />
          </div>
        </div>
        <div id="dues-{tab}" role="tabpanel" aria-labelledby="dues-tab-{tab}">
          {#if !lines.length}
            <p>{t('nobody')}</p>
          {:else if tab === 'enter'}
            <DuesSheet {lines} {months} {marks} {counted} onmark={mark} />
          {:else}
            <DuesYear {lines} />
          {/if}
        </div>
      {/snippet}
    </Loaded>
  {/if}
</main>
{#if unsaved.length}
  {const people = $derived(new Set(unsaved.map((one) => one.member_id)).size)}
  <NextStepBar
    label={t('month', {
      month: from === to ? monthName(from) : `${monthName(from)}–${monthName(to)}`,
    })}
    title={action.error || t('changed', { n: people })}
    detail={action.error ? '' : counted}
    refused={!!action.error}
    brief={!action.error}
  >
    {#snippet others()}
      <Button kind="quiet" onclick={() => mark({})}>{t('undo')}</Button>
    {/snippet}
    {#snippet step()}
      <Button kind="primary" busy={action.busy} onclick={save}>{t('save')}</Button>
    {/snippet}
  </NextStepBar>
{/if}

<style>
  .tools,
  .months {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    justify-content: space-between;
    gap: 8px;
  }
  .tabs {
    flex: 1 1 18rem;
    max-width: 26rem;
  }
  .months {
    flex: 0 1 24rem;
    justify-content: end;
  }
  .months > :global(*) {
    flex: 1 1 5.5rem;
  }
  .months > :global(:last-child) {
    flex: 0 0 7rem;
  }
  /* The page scrolls, not the sheet, so that the labels of its columns stay in sight. */
  [role='tabpanel'] > :global(section) {
    overflow: visible;
  }
</style>
