<!-- On everybody's stage: the earlier task or the score that the cell is asked about. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import Chip from '$lib/ui/Chip.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { t } from '$texts/vi/course';
  import ScoreLines from '$features/notebook/score/ScoreLines.svelte';
  import Progress from '$features/notebook/tasks/Progress.svelte';
  import Scroll from '../console/Scroll.svelte';
  import type { ContentProps } from '../stage/content';
  import { taskReports } from './reports.svelte';

  let { live, passive = false }: ContentProps = $props();
  const work = $derived(live.view?.work);
  const reported = taskReports(() => (work?.under_review?.length ? live.session : null));
</script>

<Scroll label={t(work?.score ? 'score.title' : 'earlier.now')}>
  {#if work?.score}
    <section class={{ passive }}>
      <h2>{t('score.title')}: {work.score.total}/100</h2>
      <p>{t(`grade.${work.score.grade}`)} {t('score.claimed')}</p>
      <ScoreLines lines={work.score.lines} />
    </section>
  {/if}
  {#each work?.under_review ?? [] as { id, person } (id)}
    {const task = $derived(work?.reviewed.find((one) => one.id === id))}
    {const known = $derived(reported.value?.tasks.find((one) => one.id === id))}
    {const mine = $derived(!!person && person === live.view?.me)}
    {#if task}
      <section>
        <div>
          <Chip>{t(task.outcome ? 'earlier.last' : mine ? 'earlier.mine' : 'earlier.now')}</Chip>
        </div>
        <h2>{task.text}</h2>
        <p>{t('task.line', { name: task.name, day: day(task.due) })}</p>
        {#if known}<Progress task={known} />{/if}
        <p role="status">
          {#if task.outcome}<b>{t(`outcome.${task.outcome}`)}.</b> {task.result}{:else}{t(
              'earlier.open',
            )}{/if}
        </p>
        {#if task.new_due}<p>{t('earlier.new_due', { day: day(task.new_due) })}</p>{/if}
      </section>
    {/if}
  {/each}
  {#if live.view?.item_text && !live.view.item_text.personal}
    <Lazy of={() => import('../texts/CurrentItemText.svelte')} given={{ live, passive }} />
  {/if}
</Scroll>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding: 14px 16px;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  section + section {
    border-top: 1px solid var(--line);
  }
  .passive h2 {
    font-size: 3vw;
  }
</style>
