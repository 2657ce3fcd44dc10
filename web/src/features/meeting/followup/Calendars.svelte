<!-- For an officer: the calendar of each cell that they follow, the one that has missed most first. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/calendar';
  import Duties from './Duties.svelte';

  const calendars = resource(() => get('/api/officer/calendars'));
</script>

<WorkPage title={t('title')} back="/cap-tren">
  <Loaded of={calendars}>
    {#snippet children({ cells })}
      <p class="second">{t(cells.length ? 'only' : 'cells.none')}</p>
      <div class="cells">
        {#each cells as cell (`${cell.peer_id}/${cell.cell_id}`)}
          <section><Duties title={cell.name} duties={cell.duties} /></section>
        {/each}
      </div>
    {/snippet}
  </Loaded>
</WorkPage>

<style>
  .cells {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 30rem), 1fr));
    gap: 20px;
  }
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
</style>
