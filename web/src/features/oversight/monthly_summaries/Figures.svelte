<!-- The sums of a body's month. Each leads to the sessions behind it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { number } from '$lib/i18n/written';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/monthly';
  import Count from './Count.svelte';
  import {
    bodyPage,
    labelOf,
    MEASURES,
    monthUrl,
    shifted,
    TOPICS,
    VERDICTS,
    written,
  } from './month';
  import type { BodyMonth, Figure } from './month';

  let { shown }: { shown: BodyMonth } = $props();
  const { id, month, counts, earlier } = $derived(shown);
  const before = $derived(earlier.find((one) => one.month === shifted(month, -1)));
  let comparing = $state(false);
  const trend = resource(() => (comparing ? get(`${monthUrl(id, month)}/earlier`) : null), {
    clear: true,
  });
  const measured = $derived(counts.sessions > counts.unmeasured);
  const petitions = $derived(Object.values(counts.petitions).reduce((sum, n) => sum + n, 0));

  interface Tile {
    figure: Figure;
    value: string;
    note: string;
  }
  const tiles: Tile[] = $derived([
    ...MEASURES.map(([figure, of]) => ({
      figure,
      value: of(counts),
      note: before && of(before) ? t('before', { value: of(before) }) : '',
    })),
    {
      figure: 'tasks',
      value: measured ? number(counts.tasks_due - counts.tasks_done) : '',
      note: counts.tasks_due ? t('note.tasks', { n: number(counts.tasks_due) }) : '',
    },
    {
      figure: 'petitions',
      value: measured ? number(petitions) : '',
      note: petitions ? t('note.petitions', { n: number(counts.petitions_open) }) : '',
    },
    {
      figure: 'disputes',
      value: counts.sessions ? number(counts.disputes) : '',
      note: counts.disputes ? t('note.disputes', { n: number(counts.disputes_open) }) : '',
    },
  ]);
</script>

<ul class="tiles">
  {#each tiles as { figure, value, note } (figure)}
    <li>
      <a href={bodyPage(id, month, figure)}>
        <span>{labelOf(figure)}</span>
        {#if value}<strong>{value}</strong>{:else}<span class="second">{t('unknown')}</span>{/if}
        <span class="meta">{note}</span>
      </a>
    </li>
  {/each}
</ul>
<p>
  <Count body={id} {month} figure="not_met" n={counts.cells - counts.met} />
  {#if counts.sessions}<span class="second">{t('body.dossiers')}:</span>{/if}
  {#each [...VERDICTS, 'unmeasured' as const] as figure (figure)}
    <Count body={id} {month} {figure} n={counts[figure]} />
  {/each}
</p>
{#if petitions || earlier.length}
  <div>
    {#if petitions}
      <details>
        <summary>{t('topics.title')}</summary>
        <p>
          {#each TOPICS as figure (figure)}
            <Count body={id} {month} {figure} n={counts.petitions[figure] ?? 0} />
          {/each}
        </p>
      </details>
    {/if}
    {#if earlier.length}
      <details bind:open={comparing}>
        <summary>{t('earlier')}</summary>
        <ErrorText text={trend.error} />
        <table>
          <thead>
            <tr>
              <th scope="col">{t('earlier.month')}</th>
              {#each MEASURES as [figure] (figure)}<th scope="col">{labelOf(figure)}</th>{/each}
            </tr>
          </thead>
          <tbody>
            {#each [{ ...counts, month }, ...(trend.value?.months ?? earlier)] as one (one.month)}
              <tr>
                <th scope="row">
                  <a href={bodyPage(id, one.month)}>{written(one.month)}</a>
                  {#if one.bodies_missing}<span class="meta">{t('partly')}</span>{/if}
                </th>
                {#each MEASURES as [figure, of] (figure)}<td>{of(one) || t('unknown')}</td>{/each}
              </tr>
            {/each}
          </tbody>
        </table>
      </details>
    {/if}
  </div>
{/if}

<style>
  .tiles {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(9.5rem, 100%), 1fr));
    gap: 8px;
  }
  .tiles a {
    display: flex;
    flex-direction: column;
    height: 100%;
    padding: 8px 12px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
    font-size: 1rem;
    line-height: 1.3;
    text-decoration: none;
  }
  .tiles a:hover strong {
    text-decoration: underline;
  }
  strong {
    font-size: 1.375rem;
    font-weight: 700;
    overflow-wrap: anywhere;
  }
  p,
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 20px;
  }
  details[open] {
    flex-basis: 100%;
  }
  summary {
    padding: 9px 0;
    cursor: pointer;
  }
  table {
    width: 100%;
    max-width: 640px;
    border-collapse: collapse;
    font-size: 1rem;
    text-align: left;
  }
  tr {
    border-bottom: 1px solid var(--line);
  }
  th a {
    display: flex;
    align-items: center;
    min-height: 44px;
  }
</style>
