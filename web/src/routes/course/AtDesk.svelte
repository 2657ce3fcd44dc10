<!-- The console's part for steps of an item, tasks, petitions and the score. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/course';
  import type { Desk } from '../chair/desk.svelte';
  import Panel from '../chair/panels/Panel.svelte';
  import Earlier from './Earlier.svelte';
  import Entered from './Entered.svelte';
  import PetitionDialog from './PetitionDialog.svelte';
  import ReviewDialog from './ReviewDialog.svelte';
  import Score from './Score.svelte';
  import ScoreDialog from './ScoreDialog.svelte';
  import TaskDialog from './TaskDialog.svelte';
  import { isSecret, type Reviewed } from './types';

  let { desk }: { desk: Desk } = $props();
  const work = $derived(desk.view.work);
  const writes = $derived(desk.may('give-task') && !isSecret(desk.view));
  const STEPS = ['discussion', 'questions', 'self_criticism'] as const;
  const review = (task: Reviewed) => (desk.form = { Form: ReviewDialog, given: { task } });
</script>

{#if desk.may('claim-score')}
  <Panel title={t('score.title')}>
    {#if work.score}<Score score={work.score} />{:else}<p class="second">{t('score.help')}</p>{/if}
    <div class="acts">
      {#if work.score && desk.may('agree-score')}
        {@const { total } = work.score}
        <Button small onclick={() => desk.do('agree-score', { total })}
          >{t('score.agree', { total })}</Button
        >
      {/if}
      <Button
        small
        kind={work.score ? 'quiet' : 'second'}
        onclick={() => (desk.form = { Form: ScoreDialog })}
      >
        {t(work.score ? 'score.again' : 'score.claim')}
      </Button>
    </div>
  </Panel>
{/if}
{#if (writes || desk.view.stage === 'agenda') && work.reviewed.length + work.answers.length}<div
    class="earlier"
  >
    <Earlier tasks={work.reviewed} answers={work.answers} onreview={writes ? review : undefined} />
  </div>{/if}
{#if desk.may('begin-step')}
  <Panel title={t('step.now', { step: t(`step.${work.step}`) })}>
    <p class="second">{t(`step.${work.step}.help`)}</p>
    <div class="acts">
      {#each STEPS.filter((step) => step !== work.step) as step (step)}
        <Button
          small
          kind="quiet"
          onclick={() => desk.do('begin-step', { item: desk.view.current_item, step })}
        >
          {t(`step.${step}`)}
        </Button>
      {/each}
    </div>
  </Panel>
{/if}
{#if writes}
  <Panel title={t('work.title')}>
    <Entered {work} onremove={(what, id) => desk.do(`withdraw-${what}`, { [what]: id })} />
    <div class="acts">
      <Button small onclick={() => (desk.form = { Form: TaskDialog })}>{t('task.give')}</Button>
      <Button small onclick={() => (desk.form = { Form: PetitionDialog })}
        >{t('petition.make')}</Button
      >
    </div>
  </Panel>
{/if}

<style>
  .earlier {
    display: grid;
    gap: 10px;
  }
  @media (max-width: 1099px) {
    .earlier {
      padding: 8px 16px;
    }
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
</style>
