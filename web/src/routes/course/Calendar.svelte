<!-- For a cell's leaders: what the calendar asks, the tasks that are open, petitions and their answers. -->
<script lang="ts">
  import { get, sentence } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Trouble from '$lib/ui/Trouble.svelte';
  import { t } from '$texts/vi/calendar';
  import Duties from './Duties.svelte';
  import OpenTasks from './OpenTasks.svelte';
  import type { CellCalendar } from './types';

  let { cell }: { cell: string } = $props();
  const TOPICS = ['month', 'theme', 'report', 'absence'] as const;
</script>

{#await get<CellCalendar>(`/api/cells/${cell}/calendar`)}
  <p class="second" role="status">{t('loading')}</p>
{:then { duties, tasks, petitions }}
  <p class="second">{t('only')}</p>
  {#each TOPICS as topic (topic)}
    <Duties title={t(topic)} duties={duties.filter((one) => one.topic === topic)} />
  {/each}
  {#each duties.filter((one) => one.topic === 'congress') as one (one.topic)}
    <Duties title={t('congress')} duties={[one]} />
  {/each}
  <OpenTasks title={t('tasks')} {tasks} />
  {#if petitions.length}
    <h2>{t('petitions')}</h2>
    <Rows>
      {#each petitions as { id, text, made_on, answer } (id)}
        <li>
          <div>
            <b>{text}</b>
            <span class="meta">{t('made', { day: day(made_on) })}</span>
            {#if answer}{t('answer', { text: answer })}{/if}
          </div>
          {#if !answer}<Chip>{t('unanswered')}</Chip>{/if}
        </li>
      {/each}
    </Rows>
  {/if}
{:catch error}
  <Trouble text={sentence(error)} />
{/await}
