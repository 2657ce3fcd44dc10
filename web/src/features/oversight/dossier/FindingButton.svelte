<!-- Opens the form for a finding under a line of the list. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { answers } from '$texts/vi/answers';
  import type { Findings } from './findings.svelte';

  interface Props {
    findings: Findings;
    lineKey: string;
    /** The id of the line's words. */
    describedBy: string;
  }
  let { findings, lineKey, describedBy }: Props = $props();
  const t = texts(answers);
</script>

<Button
  small
  kind="quiet"
  aria-describedby={describedBy}
  onclick={() => findings.startDraft(lineKey)}
>
  {#snippet icon()}<Pencil size={18} />{/snippet}
  {t('points.remark')}
</Button>
