<!-- What earlier sessions left to this one: open tasks, and the answers to their petitions. -->
<script
  lang="ts"
  generics="T extends Pick<Reviewed, 'id' | 'text' | 'name' | 'due'> & Partial<Reviewed>"
>
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/course';
  import { t as work } from '$texts/vi/work';
  import Progress from '$features/notebook/tasks/Progress.svelte';
  import type { Reviewed, Work } from '$features/session/types';
  import { taskReports } from './reports.svelte';

  interface Props {
    session: string;
    tasks?: T[];
    answers?: Work['answers'];
    /** Ids of the tasks whose member is no longer on the roster. */
    orphaned?: string[];
    onpass?: (task: T) => void;
    onreview?: (task: T) => void;
  }
  let { session, tasks = [], answers = [], orphaned = [], onpass, onreview }: Props = $props();
  const reported = taskReports(() => (tasks.length ? session : null));
</script>

{#if tasks.length}
  <h2>{t('earlier.title')}</h2>
  {#if reported.outage}<p class="second">{work('unread')}</p>{/if}
  <Rows>
    {#each tasks as task (task.id)}
      {const outcome: Reviewed['outcome'] | undefined = $derived(task.outcome)}
      {const unowned = $derived(orphaned.includes(task.id) && (!outcome || outcome === 'ongoing'))}
      {const known = $derived(reported.value?.tasks.find(({ id }) => id === task.id))}
      <li>
        <div>
          <b>{task.text}</b>
          <span class="meta">{t('task.line', { name: task.name, day: day(task.due) })}</span>
          {#if known}<Progress task={known} />{/if}
          {#if unowned}<span>{t('earlier.orphaned')}</span>{/if}
          {#if task.result}<span>{task.result}</span>{/if}
          {#if task.new_due}<span>{t('earlier.new_due', { day: day(task.new_due) })}</span>{/if}
        </div>
        {#if outcome}
          <Chip kind={outcome === 'done' ? 'ok' : 'quiet'}>{t(`outcome.${outcome}`)}</Chip>
        {/if}
        {#if onpass && unowned}
          <Button small onclick={() => onpass(task)}>
            {t('earlier.pass')}<span class="sr">: {task.text}</span>
          </Button>
        {/if}
        {#if onreview}
          <Button small kind={outcome ? 'quiet' : 'second'} onclick={() => onreview(task)}>
            {t(outcome ? 'note.correct' : 'earlier.review')}<span class="sr">: {task.text}</span>
          </Button>
        {/if}
      </li>
    {/each}
  </Rows>
{/if}
{#if answers.length}
  <h2>{t('answers.title')}</h2>
  <Rows>
    {#each answers as { id, text, answer } (id)}
      <li><div><span class="meta">{t('answers.to', { text })}</span>{answer}</div></li>
    {/each}
  </Rows>
{/if}
