<!-- For an officer: the calendar of each cell that they follow, the one that has missed most first. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/calendar';
  import Duties from './Duties.svelte';

  const calendars = resource(() => get('/api/officer/calendars'));
</script>

<svelte:head><title>{t('title')}</title></svelte:head>
<WorkHeader title={t('title')} />
<main>
  <Loaded of={calendars}>
    {#snippet children({ cells })}
      <p class="second">{t(cells.length ? 'only' : 'cells.none')}</p>
      {#each cells as cell (`${cell.peer_id}/${cell.cell_id}`)}
        <Duties title={cell.name} duties={cell.duties} />
      {/each}
    {/snippet}
  </Loaded>
</main>

<style>
  main {
    display: grid;
    gap: 14px;
    width: min(100%, 960px);
    margin: 0 auto;
    padding: 20px var(--side) 40px;
  }
</style>
