<!-- A chart of one measure over a cell's sessions; its lines differ by dash and mark, not
     colour. -->
<script lang="ts">
  import type { SessionSummary } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { figures } from '$texts/vi/figures';
  import type { Measure } from './measures';

  interface Props {
    measures: readonly [Measure, ...Measure[]];
    sessions: SessionSummary[];
  }
  let { measures, sessions }: Props = $props();
  const t = texts(figures);
  const metAt = (one: SessionSummary) => one.opened_at ?? one.starts_at;

  const lines = $derived(
    measures.map((measure) => ({
      ...measure,
      points: sessions.flatMap((one) => {
        const value = one.figures && measure.value(one.figures);
        return value === null ? [] : [{ at: metAt(one), value }];
      }),
    })),
  );
  const values = $derived(lines.flatMap((line) => line.points.map((point) => point.value)));
  const top = $derived(Math.max(measures[0].top, ...values));
  const bottom = $derived(Math.min(0, ...values));
  const times = $derived(sessions.map(metAt).sort());
  const first = $derived(times[0]!);
  const last = $derived(times[times.length - 1]!);
  const since = (at: string) => Date.parse(at) - Date.parse(first);
  const x = (at: string) => `${since(last) ? 2 + (96 * since(at)) / since(last) : 50}%`;
  const y = (value: number) => 12 + (96 * (top - value)) / (top - bottom);

  function describe({ title, unit, points }: (typeof lines)[number]): string {
    const all = points.map((point) => point.value);
    const ends = { least: Math.min(...all) + unit, most: Math.max(...all) + unit };
    return all.length ? t('trend.told', { title, ...ends, last: all.pop() + unit }) : '';
  }
</script>

<figure>
  <figcaption>
    {#each lines as line, n (n)}
      {const newest = $derived(line.points[line.points.length - 1])}
      <p>
        {#if lines.length > 1}
          <svg width="36" height="12" aria-hidden="true">
            <g class={{ other: n }}>
              <line x2="36" y1="6" y2="6" /><circle cx="18" cy="6" r="3" />
            </g>
          </svg>
        {/if}
        <b>{line.title}</b>
        {#if newest}<span>{t('trend.last')} {newest.value}{line.unit}</span>{/if}
      </p>
    {/each}
  </figcaption>
  {#if values.length}
    <div class="plot">
      <div class="scale meta"><span>{top}</span><span>{bottom}</span></div>
      <svg width="100%" height="120" role="img" aria-label={lines.map(describe).join('. ')}>
        {#each [top, (top + bottom) / 2, bottom] as level (level)}
          <line class="level" x2="100%" y1={y(level)} y2={y(level)} />
        {/each}
        {#each lines as { points, unit }, n (n)}
          <g class={{ other: n }}>
            {#each points as { at, value }, i (i)}
              {const next = $derived(points[i + 1])}
              {#if next}<line x1={x(at)} y1={y(value)} x2={x(next.at)} y2={y(next.value)} />{/if}
              <circle cx={x(at)} cy={y(value)} r="3">
                <title>{day(at)}: {value}{unit}</title>
              </circle>
            {/each}
          </g>
        {/each}
      </svg>
      <div class="days meta">
        <span>{day(first)}</span>{#if since(last)}<span>{day(last)}</span>{/if}
      </div>
    </div>
  {:else}
    <p class="second">{t('trend.none')}</p>
  {/if}
</figure>

<style>
  figure {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    margin: 0;
    padding: 12px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  figcaption p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
  }
  figcaption span {
    margin-left: auto;
    font-size: 1rem;
  }
  .plot {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 8px;
  }
  .scale,
  .days {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
  }
  .scale {
    flex-direction: column;
    text-align: right;
  }
  .days {
    grid-column: 2;
  }
  .level {
    stroke: var(--line);
  }
  g {
    fill: currentColor;
    stroke: currentColor;
    stroke-width: 1.5;
  }
  .other {
    fill: var(--surface);
  }
  .other line {
    stroke-dasharray: 4 3;
  }
</style>
