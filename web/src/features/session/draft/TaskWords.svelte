<!-- One task of a draft resolution: what, who and by when, each with its changes. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import { runsOf } from '../protocol/draft';
  import { t } from '$texts/vi/draft-text';
  import { replaced, type ShownTask } from './shown';
  import Words from './Words.svelte';

  let { task }: { task: ShownTask } = $props();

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

<p><Words runs={runsOf(task)} /></p>
{#if old || now}<p class="second"><Words {runs} /></p>{/if}

<style>
  p {
    white-space: pre-line;
  }
  .second {
    font-size: 0.9em;
  }
</style>
