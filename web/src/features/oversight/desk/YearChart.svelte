<!-- Twelve months of a cell: attendance as bars against the committee's level, scores as a line. -->
<script lang="ts">
  import type { SessionSummary } from '$lib/api/types';
  import Card from '$lib/ui/Card.svelte';
  import { t } from '$texts/vi/officer';
  import { thisMonth, written } from '../monthly_summaries/month';
  import { lastTwelveMonths } from './year';

  let { sessions, level }: { sessions: SessionSummary[]; level: number | null } = $props();
  const LABELS_WIDTH = 90;
  const LEAST_COLUMN = 42;
  const BASELINE = 96;
  let width = $state(880);

  const year = $derived(lastTwelveMonths(sessions, thisMonth()));
  // A narrow screen shows as many of the latest months as fit.
  const months = $derived(
    year.slice(-Math.max(1, Math.floor((width - LABELS_WIDTH) / LEAST_COLUMN))),
  );
  const missing = $derived(months.filter((month) => month.missing).length);
  const lowest = $derived(Math.min(70, ...months.flatMap((month) => month.score ?? [])));
  const x = (index: number) =>
    LABELS_WIDTH + ((index + 0.5) * (width - LABELS_WIDTH)) / months.length;
  const barTop = (percent: number) => BASELINE - 0.92 * percent;
  const scoreY = (score: number) => 124 + (38 * (100 - score)) / (100 - lowest);
  const description = $derived(
    months
      .filter((month) => month.attendance !== null)
      .map(
        ({ month, attendance, score }) =>
          `${written(month)}: ${t('attendance')} ${attendance}%, ${t('score')} ${score ?? '–'}`,
      )
      .join('. '),
  );
</script>

<Card>
  <header bind:clientWidth={width}>
    <h2>{t('year', { n: months.length })}</h2>
    {#if missing}<span class="meta">{t('year.missing', { n: missing })}</span>{/if}
  </header>
  <svg width="100%" height="192" role="img" aria-label={description || t('status.unreported')}>
    <text class="strong" y="88">{t('year.attendance')}</text>
    <text class="strong" y="144">{t('score')}</text>
    <text class="quiet" y="187">{t('year.month')}</text>
    <line class="base" x1={LABELS_WIDTH} x2="100%" y1={BASELINE} y2={BASELINE} />
    {#each months as { month, attendance, score, missing }, i (month)}
      {const next = $derived(months[i + 1]?.score ?? null)}
      <g text-anchor="middle">
        {#if attendance !== null}
          <g class={{ low: attendance < (level ?? 0) }}>
            <rect
              x={x(i) - 19}
              y={barTop(attendance)}
              width="38"
              height={BASELINE - barTop(attendance)}
              rx="4"
            />
            <text class="strong" x={x(i)} y="88">{attendance}</text>
          </g>
        {:else if missing}
          <text class="strong low" x={x(i)} y="88">{t('year.none')}</text>
        {/if}
        {#if score !== null}
          {#if next !== null}<line
              x1={x(i)}
              y1={scoreY(score)}
              x2={x(i + 1)}
              y2={scoreY(next)}
            />{/if}
          <circle cx={x(i)} cy={scoreY(score)} r="4" />
          <text x={x(i)} y={scoreY(score) - 10}>{score}</text>
        {/if}
        <text class="quiet" x={x(i)} y="187">{Number(month.slice(5))}</text>
      </g>
    {/each}
    {#if level}
      <text class="quiet" y={barTop(level) + 5}>{t('year.level', { n: level })}</text>
      <line class="level" x1={LABELS_WIDTH} x2="100%" y1={barTop(level)} y2={barTop(level)} />
    {/if}
  </svg>
</Card>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 12px;
    margin: -4px 0 4px;
  }
  h2 {
    font-size: 1.0625rem;
  }
  svg {
    display: block;
    margin-bottom: -6px;
    fill: var(--ink);
    font-size: 16px;
  }
  .strong {
    font-weight: 600;
  }
  .quiet {
    fill: var(--ink-3);
  }
  rect {
    fill: var(--line);
  }
  .low {
    fill: var(--warn);
  }
  .low rect {
    fill: var(--warn-tint);
    stroke: var(--warn);
    stroke-width: 1.5;
  }
  line {
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  .base {
    stroke: var(--line);
  }
  .level {
    stroke: var(--line-strong);
    stroke-dasharray: 4 4;
  }
</style>
