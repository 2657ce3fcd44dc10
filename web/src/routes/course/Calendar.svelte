<!-- A cell's calendar for its leaders: duties, open tasks, orphaned, petitions and their answers. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/resource.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/calendar';
  import Duties from './Duties.svelte';
  import OpenTasks from './OpenTasks.svelte';

  let { cell }: { cell: string } = $props();
  const calendar = resource(() => get(`/api/cells/${cell}/calendar`));
  const TOPICS = ['month', 'theme', 'report', 'absence'] as const;
</script>

<Loaded of={calendar}>
  {#snippet children({ duties, tasks, orphaned, petitions })}
    <p class="second">{t('only')}</p>
    {#each TOPICS as topic (topic)}
      <Duties title={t(topic)} duties={duties.filter((one) => one.topic === topic)} />
    {/each}
    {#each duties.filter((one) => one.topic === 'congress') as one (one.topic)}
      <Duties title={t('congress')} duties={[one]} />
    {/each}
    <OpenTasks title={t('tasks')} {tasks} {orphaned} />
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
  {/snippet}
</Loaded>
