<!-- The dossier's one list: the points, worst first, then calls, petitions and statistics. -->
<script lang="ts">
  import Phone from '@lucide/svelte/icons/phone';
  import type { Snippet } from 'svelte';
  import type { DossierUrl } from '$lib/api/routes';
  import type { Dossier, Ground, Witness } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { answers } from '$texts/vi/answers';
  import type { Findings } from './findings.svelte';
  import ToneIcon from '$features/verify/ToneIcon.svelte';
  import Line from './Line.svelte';
  import LineFindings from './LineFindings.svelte';
  import Petitions from './Petitions.svelte';
  import Point from './Point.svelte';
  import { quotationsOf, splitPoints } from './point-lines';
  import Statistics from './Statistics.svelte';

  interface Props {
    base: DossierUrl;
    dossier: Dossier;
    /** Null while there is no verdict. */
    points: readonly Ground[] | null;
    findings: Findings;
    toCall: readonly Witness[];
    onplay?: (at: string) => void;
    oncall: () => void;
    /** Stands beside the heading. */
    children: Snippet;
  }
  let { base, dossier, points, findings, toCall, onplay, oncall, children }: Props = $props();
  const t = texts(answers);
  const { events, statistics } = $derived(splitPoints(points ?? []));
  const readOnly = $derived(dossier.read_only);
  const unrecorded = $derived(dossier.report.mode === 'in_room');
  /** The lines that a newer verdict dropped or reworded while a finding on them was being typed. */
  const formerLineKeys = $derived.by(() => {
    const lines = quotationsOf(points ?? []);
    return Object.keys(findings.drafts).filter((lineKey) => !lines.has(lineKey));
  });
  const heading = $derived.by(() => {
    if (!points) return t('points');
    return points.length ? t('points.count', { n: points.length }) : t('points.none');
  });
</script>

<section aria-label={t('points')}>
  <header>
    <h2>{heading}</h2>
    {@render children()}
  </header>
  <ul>
    {#each events as point, index (index)}
      <Point {point} {findings} {readOnly} {unrecorded} {onplay} />
    {/each}
    {#each formerLineKeys as lineKey (lineKey)}
      <Line>
        {#snippet sign()}<ToneIcon tone="info" />{/snippet}
        {t('points.changed')}
        {#snippet below()}<LineFindings {findings} {lineKey} moment={null} />{/snippet}
      </Line>
    {/each}
    {#if toCall.length}
      <Line>
        {#snippet sign()}<Phone size={20} />{/snippet}
        {t('calls', { names: toCall.map(({ statement }) => statement.name).join(', ') })}
        {#snippet actions()}<Button small onclick={oncall}>{t('calls.open')}</Button>{/snippet}
      </Line>
    {/if}
    <Petitions {findings} {readOnly} />
    <Statistics {base} points={statistics} {findings} {readOnly} />
  </ul>
</section>

<style>
  section {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    font-size: 1rem;
    line-height: 1.35;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    min-height: 52px;
    padding: 2px 16px;
  }
  h2 {
    flex: 1 1 auto;
    font-size: 1.125rem;
  }
</style>
