<!-- One row for each body directly below, in the server's order: the most urgent first. -->
<script lang="ts">
  import { matchesText } from '$lib/i18n/search';
  import { writtenMonth } from '$lib/i18n/month';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/monthly';
  import Count from './Count.svelte';
  import { bodyPage, labelOf, MEASURES, VERDICTS, type BodyMonth } from './month';

  let { shown }: { shown: BodyMonth } = $props();
  const { month } = $derived(shown);
  const FIRST_ROWS = 20;
  let wanted = $state('');
  let all = $state(false);
  const rows = $derived(shown.bodies.filter((one) => matchesText(one.name, wanted)));
</script>

<h2>{t('bodies', { n: shown.bodies.length })}</h2>
{#if shown.bodies.length > 12}<Field type="search" label={t('find')} bind:value={wanted} />{/if}
<ul>
  {#each all ? rows : rows.slice(0, FIRST_ROWS) as { id, name, open, counts, before, ...summary } (id)}
    {const worst = $derived(VERDICTS.find((one) => counts[one]))}
    <li>
      <div class="name">
        {#if open}<a href={bodyPage(id, month)}><b>{name}</b></a>{:else}<b>{name}</b>{/if}
        {#if counts.cells && counts.bodies_missing}<span class="warn">{t('partly')}</span>{/if}
      </div>
      {#each MEASURES as [figure, of] (figure)}
        <div>
          <span class="meta">{labelOf(figure)}</span>
          {#if open && of(counts)}
            <a href={bodyPage(id, month, figure)}>{of(counts)}</a>
          {:else}
            <span class="value">{of(counts) || t('unknown')}</span>
          {/if}
          {#if before && of(before)}
            <span class="meta">{t('before', { value: of(before) })}</span>
          {/if}
        </div>
      {/each}
      <div class="wide">
        <span class="meta">{t('body.dossiers')}</span>
        {#if open && worst}
          <Count body={id} {month} figure={worst} n={counts[worst]} />
          {#if counts.disputes_open}
            <Count body={id} {month} figure="disputes" n={counts.disputes} />
          {/if}
        {:else}
          <span class="value">{worst ? labelOf(worst) : t('unknown')}</span>
        {/if}
      </div>
      <div class="wide">
        <span class="meta">{t('body.summary')}</span>
        {#if summary.summary_number}
          <span class="value">{t('body.signed', { number: summary.summary_number })}</span>
        {:else if summary.owed_month !== month}
          <span class="value">{t('body.unsigned')}</span>
        {/if}
        {#if summary.summary_unchecked}<span class="warn">{t('body.unchecked')}</span>{/if}
        {#if summary.summary_outdated}<span class="warn">{t('body.outdated')}</span>{/if}
        {#if summary.owed_month}
          <span class="warn">{t('body.owed', { month: writtenMonth(summary.owed_month) })}</span>
        {/if}
      </div>
    </li>
  {:else}
    <li>{t('find.none')}</li>
  {/each}
</ul>
{#if !all && rows.length > FIRST_ROWS}
  <p><Button small onclick={() => (all = true)}>{t('bodies.all', { n: rows.length })}</Button></p>
{/if}

<style>
  ul {
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 12px;
    padding: 8px 16px;
    font-size: 1rem;
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  div {
    flex: 1 1 4.5rem;
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  .wide {
    flex: 1.4 1 8rem;
  }
  .name {
    flex-basis: 100%;
    justify-content: center;
    font-size: 1.125rem;
  }
  a,
  .value {
    display: flex;
    align-items: center;
    min-height: 44px;
  }
  @media (max-width: 479px) {
    div:not(.wide) > .meta:first-child {
      min-height: 2.5em;
    }
  }
  .warn {
    color: var(--warn);
    font-weight: 600;
  }
  @media (min-width: 60rem) {
    div {
      flex-basis: 8rem;
    }
    .name {
      flex: 2 1 9rem;
    }
  }
</style>
