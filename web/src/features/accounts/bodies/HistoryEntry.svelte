<!-- One entry of the history of a body or a cell. -->
<script lang="ts">
  import type { TreeChangeShown } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { bodies } from '$texts/vi/bodies';

  let { change }: { change: TreeChangeShown } = $props();
  const t = texts(bodies);
</script>

<div>
  <span>{change.subject}</span>
  <span class="meta">
    {#if change.day}{t('history.since', { day: day(change.day), document: change.document })}{/if}
    {#if change.entered_by}{t('history.by', { name: change.entered_by })}{/if}
  </span>
</div>
