<!-- The dialog that reviews a task of an earlier session. -->
<script lang="ts">
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from '../chair/controller.svelte';
  import { dayInWords } from '../convene/agenda';
  import ActDialog from './ActDialog.svelte';
  import type { Reviewed } from './types';

  let {
    controller,
    task,
    onclose,
  }: { controller: ConsoleController; task: Reviewed; onclose: () => void } = $props();
  // svelte-ignore state_referenced_locally
  const said = $state({
    outcome: task.outcome || 'done',
    result: task.result,
    due: task.new_due ?? '',
  });
  const options = (['done', 'ongoing', 'dropped'] as const).map((value) => ({
    value,
    label: t(`outcome.${value}`),
  }));
  const body = () => ({ task: task.id, ...said, due: said.due || null });
</script>

<ActDialog {controller} title={t('earlier.review')} command="review-task" {body} {onclose}>
  <p><b>{task.text}</b></p>
  <Select label={t('earlier.outcome')} {options} bind:value={said.outcome} />
  <Field label={t('earlier.result')} bind:value={said.result} rows={2} maxlength={1000} />
  {#if said.outcome === 'ongoing'}
    <DateField label={t('earlier.due')} hint={dayInWords(said.due)} bind:value={said.due} />
  {/if}
</ActDialog>
