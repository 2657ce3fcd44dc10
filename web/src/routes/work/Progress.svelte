<!-- What is known of a task besides its words: its ground, and its member's latest report. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import { t } from '$texts/vi/work';
  import type { Task } from './types';

  let { task }: { task: Task } = $props();
</script>

{#if !task.voted}<span class="meta">{t('unvoted')}</span>{/if}
{#if task.report}
  <span class={['report', task.report.state]}
    ><i>{t(`reported.${task.report.state}`, { day: day(task.report.reported_at) })}</i>
    {task.report.text}</span
  >
{:else if task.outcome === 'open'}
  <span class="meta">{t('noReport')}</span>
{/if}

<style>
  .report {
    white-space: pre-line;
  }
  i {
    font-style: normal;
    font-weight: 600;
  }
  .done i {
    color: var(--ok);
  }
  .blocked i {
    color: var(--warn);
  }
</style>
