<!-- A list of tasks with their progress. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t as calendar } from '$texts/vi/calendar';
  import { t } from '$texts/vi/work';
  import Progress from './Progress.svelte';
  import type { Task } from '$lib/api/types';

  interface Props {
    tasks: Task[];
    /** Say whose each task is. */
    named?: boolean;
    /** Ids of the tasks whose member has left the cell. */
    orphaned?: string[];
    /** By task id, how it differs from the resolution that gave it. */
    contradictions?: Record<string, string>;
    /** Given for the reader's own tasks, on which they can then report. */
    onchange?: () => Promise<unknown>;
  }
  let { tasks, named = false, orphaned = [], contradictions = {}, onchange }: Props = $props();
  let reporting = $state.raw<Task>();
</script>

<Rows>
  {#each tasks as task (task.id)}
    <li>
      <div class="task">
        <span class="meta">
          {named
            ? t('dueOf', { name: task.name, day: day(task.due) })
            : t('due', { day: day(task.due) })}
        </span>
        <b>{task.text}</b>
        <Progress {task} />
        {#if orphaned.includes(task.id)}<span>{calendar('orphaned')}</span>{/if}
        {#if contradictions[task.id]}
          <span class="contradiction">{contradictions[task.id]} {t('contradicts')}</span>
        {/if}
        {#if task.outcome !== 'open'}<span>{t(`outcome.${task.outcome}`)}</span>{/if}
      </div>
      {#if task.overdue}<Chip kind="warn">{t('overdue')}</Chip>{/if}
      {#if onchange}
        <Button small onclick={() => (reporting = task)}>
          {t('report')}<span class="sr">: {task.text}</span>
        </Button>
      {/if}
    </li>
  {/each}
</Rows>
{#if reporting && onchange}
  <Lazy
    of={() => import('./ReportDialog.svelte')}
    given={{ task: reporting, onchange, onclose: () => (reporting = undefined) }}
  />
{/if}

<style>
  /* On a phone the button goes below, so that the words get the whole width. */
  li > div.task {
    flex-basis: 20rem;
  }
  .contradiction {
    color: var(--warn);
  }
</style>
