<!-- The coming and the past sessions of the cell at hand. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { SessionListed } from '$lib/api/types';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import { stages } from '$texts/vi/stages';
  import { date } from '$features/session/hour';
  import { isOver, order } from '$features/session/sessions';
  import LinkRows from '$lib/ui/LinkRows.svelte';
  import { byYear } from '$features/session/years';

  const t = texts(cellPages);
  const listed = resource(() => get('/api/sessions'));
  const sessions = $derived(
    order(listed.value?.sessions ?? []).filter((one) => cell.lists(one.cell_id)),
  );
  const coming = $derived(sessions.filter((one) => !isOver(one)));
</script>

{#snippet list(title: string, rows: SessionListed[])}
  <LinkRows {title} {rows} href={(one) => `/phien/${one.id}`}>
    {#snippet children(one)}
      <b>{one.title}</b>
      <span class="meta">{date(one.meets_at)}</span>
      {#if one.report_returned}
        <span class="meta returned">{t('returned')}</span>
      {:else if one.report_received_at}
        <span class="meta ok">{t('reported', { day: day(one.report_received_at) })}</span>
      {:else}
        <span class="meta">{texts(stages)(one.cancelled ? 'cancelled' : one.stage)}</span>
      {/if}
    {/snippet}
  </LinkRows>
{/snippet}

<Loaded of={listed}>
  {#snippet children()}
    {#if coming.length}
      {@render list(t('coming'), coming)}
    {:else}
      <p class="second">{t('coming.none')}</p>
    {/if}
    {#each byYear(sessions.filter(isOver), (one) => one.meets_at) as [year, rows] (year)}
      {@render list(t('past', { year }), rows)}
    {/each}
  {/snippet}
</Loaded>

<style>
  .ok {
    color: var(--ok);
  }
  .returned {
    color: var(--warn);
    font-weight: 600;
  }
</style>
