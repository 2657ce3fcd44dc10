<!-- The dialog that reviews a task of an earlier session. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { Edit } from '$lib/state/edit.svelte';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Radios from '$lib/ui/Radios.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { t } from '$texts/vi/course';
  import { fieldValue } from '$texts/vi/edit';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { dayInWords } from '$lib/ui/date-input';
  import ActDialog from '$features/session/console/ActDialog.svelte';
  import type { Reviewed } from '$features/session/types';

  let {
    controller,
    task,
    onclose,
  }: { controller: ConsoleController; task: Reviewed; onclose: () => void } = $props();
  function stored() {
    const { reviewed, review_revisions } = controller.view.work;
    const review = reviewed.find(({ id }) => id === task.id) ?? task;
    return { ...review, revision: review_revisions[task.id] ?? '' };
  }
  const edit = new Edit(stored(), {
    formOf: ({ outcome, result, new_due }) => ({
      outcome,
      result,
      due: new_due ?? '',
    }),
    reload: stored,
    describe({ path, after }, theirs): string {
      const field = path[0] as keyof typeof theirs;
      return fieldValue(
        t(`earlier.${field}`),
        field === 'due' ? dayInWords(theirs.due) : after,
        options,
      );
    },
  });
  const said = $derived(edit.form);
  const options = (['done', 'ongoing', 'dropped'] as const).map((value) => ({
    value,
    label: t(`outcome.${value}`),
  }));
  const body = () =>
    said.outcome ? { task: task.id, ...said, due: said.due || null } : t('earlier.missing');

  keepUnsentEdit(() => `task-review/${task.id}`, edit);
  onMount(() => {
    if (controller.view.may.includes('show-task'))
      void controller.send('show-task', { task: task.id });
  });
</script>

<ActDialog {controller} title={t('earlier.review')} command="review-task" {body} {edit} {onclose}>
  <p><b>{task.text}</b></p>
  <Radios label={t('earlier.outcome')} {options} bind:value={said.outcome} />
  <Field label={t('earlier.result')} bind:value={said.result} rows={2} maxlength={1000} />
  <CharacterNotice text={said.result} />
  {#if said.outcome === 'ongoing'}
    <DateField label={t('earlier.due')} hint={dayInWords(said.due)} bind:value={said.due} />
  {/if}
</ActDialog>
