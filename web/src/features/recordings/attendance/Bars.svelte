<!-- The drawing: items, voters present, the recording and a bar for each member. -->
<script lang="ts">
  import { t } from '$texts/vi/attendance';
  import { lengthOf } from '$texts/vi/late-speech';
  import {
    absenceLabel,
    isWait,
    lowestKey,
    nameOf,
    snapped,
    timeAt,
    type Chart,
    type Member,
    type Span,
  } from './chart';
  import { Axis } from './labels';
  import Track from './Track.svelte';

  let { chart, at, unrecorded }: { chart: Chart; at: number; unrecorded: boolean } = $props();
  /** The mean width of a letter. */
  const LETTER_EM = 0.55;
  const SNAP_PX = 10;
  let scale = $state<HTMLElement>();
  let width = $state(0);
  const length = $derived(chart.length_ms || 1);
  const whole = $derived({ start_ms: 0, end_ms: length });
  const axis = $derived.by(() => {
    if (!scale || !width) return new Axis(length, length);
    const letter = LETTER_EM * parseFloat(getComputedStyle(scale).fontSize);
    return new Axis(length, (letter * length) / width);
  });

  export function timeUnder({ clientX, target }: MouseEvent): number | undefined {
    const x = clientX - (scale?.getBoundingClientRect().left ?? 0);
    const row = (target as Element).closest<HTMLElement>('[data-member]');
    const member = chart.members[Number(row?.dataset.member)];
    const pressed = Math.round((x * length) / width);
    const label = (target as Element).closest('span')?.textContent ?? '';
    const labelled = scale?.contains(target as Element)
      ? marks.find(({ texts }) => texts.includes(label))?.at
      : member?.attended &&
        labelsOf(member).find(({ start_ms, end_ms }) => start_ms <= pressed && pressed < end_ms)
          ?.at;
    if (typeof labelled === 'number') return labelled;
    const time = snapped(chart, pressed, (SNAP_PX * length) / width, member);
    return time >= 0 && time <= length ? time : undefined;
  }

  const named = (spans: Span[], text: string) => spans.map((span) => ({ ...span, text }));
  const mark = (at: number, text: string) => ({
    at,
    texts: [text, timeAt(chart, at)],
  });
  const marks = $derived([
    ...chart.votes.map((vote) => mark(vote.start_ms, t('vote', vote))),
    ...(chart.roll_ms === null ? [] : [mark(chart.roll_ms, t('roll'))]),
  ]);
  const items = $derived([...chart.items, ...named(chart.pauses, t('pause'))]);
  const counts = $derived(chart.counts.map((count) => ({ ...count, text: `${count.present}` })));
  const gaps = $derived([
    ...chart.gaps.map(({ start_ms, end_ms }) => ({
      at: (start_ms + end_ms) / 2,
      texts: [t('gap', { length: lengthOf(end_ms - start_ms) })],
    })),
    ...(chart.sound ? [] : [{ at: 0, texts: [t('onlyGaps')] }]),
  ]);
  const ticks = $derived(
    axis.ticks(Date.parse(chart.opened_at)).map((at) => ({ at, texts: [timeAt(chart, at)] })),
  );
  const listed = (member: Member) =>
    member.absences
      .filter(({ brief }) => !brief)
      // A gap that cost a ballot is labelled first.
      .sort((a, b) => Number(!!b.missed) - Number(!!a.missed))
      .map((absence) => ({
        ...absence,
        text: absenceLabel(chart, member, absence),
        short: absence.cause === 'late' ? '' : t(absence.cause),
      }));
  const gapsOf = ({ attended, absences }: Member) =>
    attended ? absences : absences.filter(isWait);
  const labelsOf = (member: Member) =>
    axis.beside(listed(member), [
      ...gapsOf(member).filter(({ brief }) => !brief),
      ...chart.server_outages,
    ]);

  const most = $derived(Math.max(1, ...chart.counts.map(({ base }) => base)));
  /** An SVG path in a unit square. It breaks at a pause. */
  const steps = (figure: 'present' | 'needed', filled = false) =>
    chart.counts
      .map((count, n) => {
        const joined = !filled && chart.counts[n - 1]?.end_ms === count.start_ms;
        const [from, to] = [count.start_ms / length, count.end_ms / length];
        return `${joined ? 'L' : 'M'}${from} ${1 - count[figure] / most}H${to}${filled ? `V1H${from}Z` : ''}`;
      })
      .join('');
</script>

{#snippet lines()}
  <div class="lines">
    <Track {length} spans={{ vote: chart.votes }} />
  </div>
{/snippet}

<div class="bars" aria-hidden="true">
  <div class="head">
    <div class="row">
      <b class="track" bind:this={scale} bind:clientWidth={width}>
        <Track {length} labels={axis.centred(marks)} />
      </b>
    </div>
    <div class="rows">
      <div class="row">
        <span class="name wide">{t('items')}</span>
        <div class="track">
          <Track {length} spans={{ item: items }} labels={axis.inside(items)} cursor={at} />
        </div>
      </div>
      <div class="row">
        <b class="name">
          {t('voters')}
          {#if chart.lowest}
            <span class={['lowest', { warn: chart.without_quorum.length }]}>
              {t(lowestKey(chart), chart.lowest)}
            </span>
          {/if}
        </b>
        {#if chart.lowest}<b class="figure">{t('needed', chart.lowest)}</b>{/if}
        <div class="track voters">
          <Track {length} spans={{ away: chart.without_quorum }} />
          <svg viewBox="0 0 1 1" preserveAspectRatio="none">
            <path class="area" d={steps('present', true)} />
            <path class="needed" d={steps('needed')} />
            <path class="present" d={steps('present')} />
          </svg>
          <div class="curve"><Track {length} cursor={at} /></div>
          <b class="track"><Track {length} labels={axis.inside(counts)} /></b>
        </div>
      </div>
      {@render lines()}
    </div>
  </div>
  <div class="rows">
    {#if chart.hall_outages.length}
      <div class="row">
        <span class="name">{t('hall')}</span>
        <div class="track">
          <Track
            {length}
            spans={{ away: chart.hall_outages }}
            cursor={at}
            labels={axis.beside(named(chart.hall_outages, t('disconnected')), [
              ...chart.hall_outages,
              ...chart.server_outages,
            ])}
          />
        </div>
      </div>
    {/if}
    {#if !unrecorded && gaps.length}
      <div class="row">
        <b class="track warn"><Track {length} labels={axis.centred(gaps)} /></b>
      </div>
    {/if}
    <div class="row">
      {#if !unrecorded}<span class="name">{t('recording')}</span>{/if}
      <span class="figure">{t('minutes')}</span>
      <div class="track thin">
        <Track
          {length}
          spans={{ picture: chart.picture, sound: chart.sound, away: chart.gaps }}
          cursor={at}
        />
      </div>
    </div>
    {#each chart.members as member, index (member)}
      {const absences = $derived(listed(member))}
      {const spans = $derived(
        member.attended
          ? {
              present: [whole],
              pause: [...chart.pauses, ...chart.server_outages],
              away: member.absences,
            }
          : { absent: [whole], away: gapsOf(member) },
      )}
      <div class={['row', { marked: absences.length }]} data-member={index}>
        <span class="name">{nameOf(member)}</span>
        <span class="figure">{member.minutes}</span>
        <div class={['track', { thin: !absences.length }]}>
          <Track {length} {spans} labels={labelsOf(member)} cursor={at} />
        </div>
      </div>
    {/each}
    {@render lines()}
  </div>
  <div class="row foot">
    <div class="track"><Track {length} labels={axis.centred(ticks)} /></div>
  </div>
</div>

<style>
  .bars {
    --names: 13em;
    --figures: 4em;
    font-size: 0.875rem;
    line-height: 1.25;
    isolation: isolate;
  }
  .rows {
    position: relative;
  }
  .row {
    display: grid;
    grid-template: 'name track figure' / var(--names) minmax(0, 1fr) var(--figures);
    align-items: center;
  }
  .name {
    grid-area: name;
    overflow-wrap: anywhere;
  }
  .figure {
    grid-area: figure;
    text-align: right;
  }
  .marked > span {
    font-weight: 600;
  }
  .track {
    grid-area: track;
    position: relative;
    height: 1.35em;
    margin-block: 1px;
  }
  .thin {
    height: 0.75em;
  }
  .voters {
    display: flex;
    flex-direction: column;
    justify-content: flex-end;
    height: 3.4em;
    margin-top: 4px;
  }
  .curve {
    position: relative;
    flex: 1;
  }
  .lowest {
    display: inline-block;
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  path {
    fill: none;
    vector-effect: non-scaling-stroke;
  }
  .area {
    fill: var(--ok-tint);
  }
  .present {
    stroke: var(--ok);
    stroke-width: 2;
  }
  .needed {
    stroke: var(--ink-2);
    stroke-width: 1;
    stroke-dasharray: 4 3;
  }
  .lines {
    position: absolute;
    pointer-events: none;
    inset: 0 var(--figures) 0 var(--names);
  }
  @media (min-height: 36em) {
    .head,
    .foot {
      position: sticky;
      inset-block: 0;
      z-index: 2;
      background: var(--surface);
    }
  }
  @container (max-width: 40rem) {
    .row {
      grid-template: 'name figure' 'track track' / minmax(0, 1fr) auto;
      padding-top: 3px;
    }
    .name,
    .figure {
      z-index: 1;
      justify-self: start;
      background: var(--surface);
    }
    .lines {
      inset: 0;
    }
    .wide {
      display: none;
    }
  }
</style>
