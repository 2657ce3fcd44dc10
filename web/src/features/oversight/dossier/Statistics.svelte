<!-- The list's last line: the figures that stand out, and all figures after a press. -->
<script lang="ts">
  import ChartColumn from '@lucide/svelte/icons/chart-column';
  import { get } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import type { Ground } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { answers } from '$texts/vi/answers';
  import Summary from '../portal/Summary.svelte';
  import Disclosure from './Disclosure.svelte';
  import FindingButton from './FindingButton.svelte';
  import type { Findings } from './findings.svelte';
  import Line from './Line.svelte';
  import LineFindings from './LineFindings.svelte';
  import { keyOf, sentencesOf } from './point-lines';

  interface Props {
    base: DossierUrl;
    points: readonly Ground[];
    findings: Findings;
    readOnly: boolean;
  }
  let { base, points, findings, readOnly }: Props = $props();
  const t = texts(answers);
  const id = $props.id();
  const figures = resource(() => get(`${base}/figures`));
  let showsAll = $state(false);
  const session = $derived(figures.value?.sessions[0]);
  /** It quotes other sessions, so it is not among the verdict's points. */
  const fall = $derived(session?.anomalies.find(({ kind }) => kind === 'fall')?.sentence ?? '');
  const remarks = $derived(`${sentencesOf(points)} ${fall}`.trim());
  const lineKey = $derived(keyOf(points));
</script>

<Line>
  {#snippet sign()}<ChartColumn size={20} />{/snippet}
  <span {id}>{remarks || t('figures')}</span>
  {#snippet actions()}
    {#if session?.figures}<Disclosure bind:open={showsAll}>{t('figures.all')}</Disclosure>{/if}
    {#if !readOnly && points.length}<FindingButton {findings} {lineKey} describedBy={id} />{/if}
  {/snippet}
  {#snippet below()}
    <ErrorText text={figures.error} />
    {#if showsAll && session}
      <div><Summary session={{ ...session, anomalies: [] }} /></div>
    {/if}
    <LineFindings {findings} {lineKey} moment={null} />
  {/snippet}
</Line>

<style>
  div {
    padding-bottom: 10px;
  }
</style>
