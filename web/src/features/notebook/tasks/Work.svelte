<!-- The page of tasks: one's own, and for a leader also the cell's tasks and petitions. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t as calendar } from '$texts/vi/calendar';
  import { t } from '$texts/vi/work';
  import CellPage from '$lib/ui/CellPage.svelte';
  import TaskRows from './TaskRows.svelte';

  const mine = resource(() => get('/api/me/tasks'));
  const all = resource(() => (cell.leads ? get(`/api/cells/${cell.id}/tasks`) : null));
  const own = $derived(new Set(mine.value?.tasks.map((task) => task.id)));
</script>

<CellPage title={t('title')}>
  <Loaded of={mine}>
    {#snippet children({ tasks })}
      {#if tasks.length}
        <h2>{t('mine')}</h2>
        <TaskRows {tasks} contradictions={all.value?.contradictions} onchange={mine.reload} />
      {:else if !cell.leads}
        <p class="second">{t('none')}</p>
      {/if}
    {/snippet}
  </Loaded>
  {#if cell.leads}
    <Loaded of={all}>
      {#snippet children({ tasks, orphaned, contradictions, petitions })}
        {const others = $derived(tasks.filter((task) => !own.has(task.id)))}
        <h2>{t('all')}</h2>
        {#if others.length}
          <TaskRows tasks={others} named {orphaned} {contradictions} />
        {:else}
          <p class="second">{t('allNone')} {t('allWhy')}</p>
        {/if}
        <h2>{t('petitions')}</h2>
        {#if petitions.length}
          <Rows>
            {#each petitions as { id, text, made_on, answer } (id)}
              <li>
                <div>
                  <span class="meta">{calendar('made', { day: day(made_on) })}</span>
                  <b>{text}</b>
                  {#if answer}{calendar('answer', { text: answer })}{/if}
                </div>
                {#if !answer}<Chip>{calendar('unanswered')}</Chip>{/if}
              </li>
            {/each}
          </Rows>
        {:else}
          <p class="second">{t('petitionsNone')}</p>
        {/if}
      {/snippet}
    </Loaded>
  {/if}
</CellPage>
