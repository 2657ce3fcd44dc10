<!-- What is known of a task besides its words: its ground, and its member's latest report. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import { t } from '$texts/vi/work';
  import type { Task } from '$lib/api/types';

  let { task }: { task: Task } = $props();
</script>

{#if !task.voted}<span class="meta">{t('unvoted')}</span>{/if}
{#if task.report}
  <span class={['meta', task.report.state]}>
    {t(`reported.${task.report.state}`, { day: day(task.report.reported_at) })}
  </span>
  {#if task.report.text}<span class="words">{task.report.text}</span>{/if}
{:else if task.outcome === 'open'}
  <span class="meta">{t('noReport')}</span>
{/if}

<style>
  .words {
    white-space: pre-line;
  }
  .done {
    font-weight: 600;
    color: var(--ok);
  }
  .blocked {
    font-weight: 600;
    color: var(--warn);
  }
</style>
