<!-- Sessions with their attendance, three answers and status. Each row is one link, and names its
     columns itself for screen readers and narrow screens. -->
<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { answers } from '$texts/vi/answers';
  import { figures } from '$texts/vi/figures';
  import { t } from '$texts/vi/officer';
  import { QUESTIONS } from '$features/verify/verdict';
  import { shortDay, shortName } from './board';
  import Mark from './Mark.svelte';
  import { remarks } from './row-texts';
  import RowLink from './RowLink.svelte';
  import { hasDossier, rowPage, type Row } from './rows';
  import Status from './Status.svelte';

  interface Props {
    rows: Row[];
    /** Said when there are no rows. */
    empty: string;
    /** The rows are of one cell: they show titles and scores. */
    ofCell?: boolean;
    below?: Snippet<[Row]>;
  }
  let { rows, empty, ofCell = false, below }: Props = $props();
  const say = texts(answers);
  /** Thousands of rows take seconds to draw. */
  const PAGE = 100;
  let most = $state(PAGE);

  const titleOf = ({ tile, summary }: Row) => tile?.title || summary?.title || t('session');

  const attendanceOf = ({ summary, roundAttendance }: Row) =>
    roundAttendance ??
    (summary?.figures ? `${summary.figures.attended}/${summary.figures.expected}` : '');

  const isOfGroup = ({ ofGroup, tile, summary }: Row) =>
    ofGroup ||
    (tile?.title && tile.groups_awaited) ||
    summary?.groups_awaited ||
    summary?.round_groups;
</script>

{#snippet column(label: string)}
  <span class="sr">{label}</span><span class="label" aria-hidden="true">{label}</span>
{/snippet}

{#snippet figure(label: string, value: string, low = false)}
  {#if value}
    <span class={['figure', { low }]}>
      {@render column(label)}
      {value}
      {#if low}<ArrowDown size={16} /><span class="sr">{t('attendance.low')}</span>{/if}
    </span>
  {:else}
    <span class="wide" aria-hidden="true">–</span>
  {/if}
{/snippet}

{#if rows.length}
  <div class={['sessions', { scored: ofCell }]}>
    <div class="row head wide" aria-hidden="true">
      <span>{t(ofCell ? 'session' : 'cell')}</span>
      <span>{t('day')}</span>
      <span>{t('attendance')}</span>
      {#if ofCell}<span>{t('score')}</span>{/if}
      {#each QUESTIONS as question (question)}<span>{say(question)}</span>{/each}
      <span>{t('status')}</span>
    </div>
    <ul>
      {#each rows.slice(0, most) as row (row.key)}
        {const round = $derived(row.roundAttendance !== undefined)}
        {const low = $derived(
          !round && row.summary?.anomalies.some(({ kind }) => kind === 'attendance'),
        )}
        {const partly = $derived(round ? 0 : row.summary?.figures?.partly_present)}
        <li data-status={row.status}>
          <RowLink {row}>
            <span class="row">
              <span class="name">
                <b>{ofCell ? titleOf(row) : shortName(row.name)}</b>
                {#if round}<span class="meta">{t('round')}</span>
                {:else if !ofCell && isOfGroup(row)}<span class="meta">{titleOf(row)}</span>{/if}
                {#if row.tile?.present != null}
                  <span class="meta">
                    {t('presentNow', {
                      present: row.tile.present,
                      base: row.tile.base ?? '',
                    })}
                  </span>
                {/if}
                {#each remarks(row) as remark (remark)}<span class="remark">{remark}</span>{/each}
                {#if partly}<span class="remark">
                    {texts(figures)('partly.n', { n: partly })}
                  </span>{/if}
              </span>
              {@render figure(t('day'), row.meets_at ? shortDay(row.meets_at) : '')}
              {@render figure(t('attendance'), attendanceOf(row), low)}
              {#if ofCell}{@render figure(
                  t('score'),
                  `${row.summary?.figures?.score_reckoned ?? ''}`,
                )}{/if}
              {#each QUESTIONS as question (question)}
                {#if row.verdict || (row.disputes && question === 'witnesses') || (hasDossier(row) && row.tile?.to_review)}
                  <span class="answer">
                    {@render column(`${say(`short.${question}`)}:`)}
                    <Mark {row} {question} />
                  </span>
                {:else}
                  {@render figure('', '')}
                {/if}
              {/each}
              <span class="status"><Status {row} chip /></span>
              {#if rowPage(row)}<span class="wide"><ChevronRight size={20} /></span>{/if}
            </span>
          </RowLink>
          {@render below?.(row)}
        </li>
      {/each}
    </ul>
  </div>
  {#if rows.length > most}
    <p><Button small onclick={() => (most += PAGE)}>{texts(figures)('more')}</Button></p>
  {/if}
{:else}
  <p class="second">{empty}</p>
{/if}

<style>
  p {
    padding: 12px 20px;
  }
  .sessions {
    --figures: 5.75rem 4.75rem;
    container-type: inline-size;
  }
  .scored {
    --figures: 5.75rem 4.75rem 3.25rem;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .row {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    min-height: 44px;
    padding: 10px 14px;
    font-size: 1rem;
    line-height: 1.25;
  }
  .name {
    display: grid;
    flex: 1 1 100%;
    overflow-wrap: anywhere;
  }
  .figure,
  .answer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 6px;
  }
  .status {
    display: flex;
    flex-basis: 100%;
  }
  .answer {
    flex-basis: 100%;
  }
  .answer .label {
    min-width: 5rem;
  }
  .label,
  .wide {
    color: var(--ink-3);
  }
  .remark,
  .low {
    color: var(--warn);
  }
  .low {
    font-weight: 600;
  }
  .wide {
    display: none;
  }
  @container (min-width: 62rem) {
    .wide {
      display: flex;
    }
    .row {
      display: grid;
      grid-template-columns:
        minmax(0, 1.75fr) var(--figures) minmax(0, 1fr) minmax(0, 1.2fr)
        minmax(0, 1fr) 10.5rem 20px;
      padding: 2px 20px;
    }
    .head {
      min-height: 36px;
      border-bottom: 1px solid var(--line);
    }
    .label {
      display: none;
    }
  }
</style>
