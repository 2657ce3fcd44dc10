<!-- One point of the verdict. It plays its moment, and findings are written under it. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { Ground } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { answers } from '$texts/vi/answers';
  import ToneIcon from '$features/verify/ToneIcon.svelte';
  import FindingButton from './FindingButton.svelte';
  import type { Findings } from './findings.svelte';
  import Line from './Line.svelte';
  import LineFindings from './LineFindings.svelte';
  import { keyOf } from './point-lines';

  interface Props {
    point: Ground;
    findings: Findings;
    readOnly: boolean;
    unrecorded: boolean;
    onplay?: (at: string) => void;
  }
  let { point, findings, readOnly, unrecorded, onplay }: Props = $props();
  const t = texts(answers);
  const id = $props.id();
  const { at, tone, affects, question } = $derived(point);
  const lineKey = $derived(keyOf([point]));
</script>

<Line warns={!!affects}>
  {#snippet sign()}<ToneIcon {tone} />{/snippet}
  <span class="sr">{t(`tone.${tone}`)}:</span>
  {#if affects || tone !== 'info'}
    <b>{t(affects === 'result' ? 'points.result' : `short.${question}`)}:</b>
  {/if}
  <span {id}>{point.sentence}</span>
  {#snippet actions()}
    {#if at && onplay}
      <Button small aria-describedby={id} onclick={() => onplay(at)}>
        {#snippet icon()}<Play size={18} />{/snippet}
        <span class="sr">{t('points.play')}</span>
        {clock(at)}
      </Button>
    {:else if at}{clock(at)}{/if}
    <!-- The cell reads a finding, and must not learn from it what members told the committee. -->
    {#if !readOnly && question !== 'witnesses'}
      <FindingButton {findings} {lineKey} describedBy={id} />
    {/if}
  {/snippet}
  {#snippet below()}<LineFindings {findings} {lineKey} moment={unrecorded ? null : at} />{/snippet}
</Line>
