<!-- The deadline for signing, shown while a document is owed. -->
<script lang="ts">
  import type { IssuedDocuments } from '$lib/api/types';
  import { clock, day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import { t } from './issued';

  let { of }: { of: IssuedDocuments } = $props();
</script>

{#if of.due_at}
  <Banner
    kind={of.overdue ? 'warn' : 'quiet'}
    title={t(of.overdue ? 'overdue' : 'due', { time: clock(of.due_at), day: day(of.due_at) })}
  />
{/if}
