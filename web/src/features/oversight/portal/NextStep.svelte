<!-- The next-step bar for a row of the board. With `named`, it says which cell the row is of. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { t } from '$texts/vi/officer';
  import { shortName } from './board';
  import RemindCell from './RemindCell.svelte';
  import { reasonText } from './row-texts';
  import { rowPage, type Row } from './rows';

  let { row, named = false }: { row: Row; named?: boolean } = $props();
  const title = $derived((named ? `${shortName(row.name)}: ` : '') + reasonText(row));
  const detail = $derived(row.disputes ? t('step.disputed') : (row.tile?.number ?? ''));
</script>

<NextStepBar {title} {detail} brief={row.status !== 'late'}>
  {#snippet step()}
    {#if row.status === 'late' && row.tile}
      <RemindCell tile={row.tile} primary />
    {:else}
      <Button kind="primary" href={rowPage(row)}>
        {t(row.disputes ? 'open.disputed' : 'open.dossier')}
      </Button>
    {/if}
  {/snippet}
</NextStepBar>
