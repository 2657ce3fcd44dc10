<!-- The console's part for steps of an item, tasks and petitions. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import Earlier from './Earlier.svelte';
  import Entered from './Entered.svelte';
  import PassTaskDialog from './PassTaskDialog.svelte';
  import PetitionDialog from './PetitionDialog.svelte';
  import ReviewDialog from './ReviewDialog.svelte';
  import TaskDialog from '$features/session/console/TaskDialog.svelte';
  import { isSecret, type Reviewed } from '$features/session/types';

  let { controller, steps = false }: { controller: ConsoleController; steps?: boolean } = $props();
  const work = $derived(controller.view.work);
  const writes = $derived(controller.may('give-task') && !isSecret(controller.view));
  const adopted = $derived(
    (controller.view.drafts ?? [])
      .filter((draft) => draft.state === 'adopted')
      .flatMap((draft) => controller.item(draft.id)?.item.number ?? []),
  );
  const STEPS = ['discussion', 'questions', 'self_criticism'] as const;
  const review = (task: Reviewed) => (controller.form = { Form: ReviewDialog, given: { task } });
  const pass = (task: Reviewed) => (controller.form = { Form: PassTaskDialog, given: { task } });
</script>

{#if (writes || controller.view.stage === 'agenda') && work.reviewed.length + work.answers.length}<div
    class="earlier"
  >
    <Earlier
      session={controller.view.id}
      tasks={work.reviewed}
      answers={work.answers}
      orphaned={work.orphaned}
      onpass={writes ? pass : undefined}
      onreview={writes ? review : undefined}
    />
  </div>{/if}
{#if steps && controller.may('begin-step')}
  <Panel title={t('step.now', { step: t(`step.${work.step}`) })}>
    <p class="second">{t(`step.${work.step}.help`)}</p>
    <div class="acts">
      {#each STEPS.filter((step) => step !== work.step) as step (step)}
        <Button
          small
          kind="quiet"
          onclick={() => controller.do('begin-step', { item: controller.view.current_item, step })}
        >
          {t(`step.${step}`)}
        </Button>
      {/each}
    </div>
  </Panel>
{/if}
{#if writes}
  <Panel title={t('work.title')}>
    <Entered
      {work}
      {adopted}
      onremove={(what, id) => controller.do(`withdraw-${what}`, { [what]: id })}
    />
    <div class="acts">
      <Button small onclick={() => (controller.form = { Form: TaskDialog })}>
        {t('task.give')}
      </Button>
      <Button small onclick={() => (controller.form = { Form: PetitionDialog })}>
        {t('petition.make')}
      </Button>
    </div>
  </Panel>
{/if}

<style>
  .earlier {
    display: grid;
    gap: 10px;
    padding: 12px 20px;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
</style>
