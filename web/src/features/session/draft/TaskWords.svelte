<!-- One task of a draft resolution: what, who and by when, each with its changes. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import { runsOf } from '../protocol/draft';
  import { t } from '$texts/vi/draft-text';
  import { replaced, type ShownTask } from './shown';
  import Warnings from './Warnings.svelte';
  import Words from './Words.svelte';

  interface Props {
    task: ShownTask;
    /** It stands right under its part, which need not be named. */
    underPart?: boolean;
  }
  let { task, underPart = false }: Props = $props();

  const terms = (name: string, due: string | null) =>
    [name && t('taskPerson', { name }), due && t('taskDue', { day: day(due) })]
      .filter(Boolean)
      .join(' ');
  const now = $derived(terms(task.name, task.due));
  const old = $derived(task.old_name === undefined ? now : terms(task.old_name, task.old_due!));
  const runs = $derived(
    replaced(task.change === 'inserted' ? '' : old, task.change === 'deleted' ? '' : now),
  );
</script>

{#if !task.part}<p><Words runs={runsOf(task)} /></p>{/if}
{#if old || now}
  <p class="second">
    {#if task.part}{t(underPart ? 'taskHere' : 'taskOf', { place: task.place ?? '' })}{/if}
    <Words {runs} />
  </p>
{/if}
{#if task.unsettled && task.change !== 'deleted'}<Warnings sentences={[t('taskUnsettled')]} />{/if}

<style>
  p {
    white-space: pre-line;
  }
  .second {
    font-size: 0.9em;
  }
</style>
