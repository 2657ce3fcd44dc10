<!-- The dialog that assigns a task, with its deadline and the decision that it follows from. -->
<script lang="ts">
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from './controller.svelte';
  import { dayInWords } from '$lib/ui/date-input';
  import ActDialog from './ActDialog.svelte';
  import PersonSelect from './PersonSelect.svelte';
  import { isSecret } from '../types';

  interface Props {
    controller: ConsoleController;
    begun?: { text: string; person: string; due: string };
    onclose: () => void;
  }
  let { controller, begun, onclose }: Props = $props();
  // svelte-ignore state_referenced_locally
  const task = $state({ text: '', person: '', due: '', motion: '', ...begun });
  const passed = $derived(
    controller.view.motions
      .filter(
        (one) => one.state === 'announced' && one.passed && !isSecret(controller.view, one.item_id),
      )
      // The tasks of a resolution stand in its text.
      .filter((one) => !one.draft)
      .map((one) => ({ value: one.id, label: one.text })),
  );
  const body = () =>
    task.text.trim() && task.person && task.due
      ? { ...task, motion: task.motion || null }
      : t('task.missing');

  keepUnsent(
    () => `task/${JSON.stringify(begun)}`,
    () => task,
    (kept) => Object.assign(task, kept),
  );
</script>

<ActDialog {controller} title={t('task.give')} command="give-task" {body} {onclose}>
  <Field label={t('task.text')} bind:value={task.text} rows={2} maxlength={1000} />
  <CharacterNotice text={task.text} />
  <PersonSelect
    people={controller.view.people}
    label={t('task.who')}
    empty={t('choose')}
    bind:value={task.person}
  />
  <DateField label={t('task.due')} hint={dayInWords(task.due)} bind:value={task.due} />
  {#if passed.length}
    <Select
      label={t('task.ground')}
      options={passed}
      empty={t('task.ground.chair')}
      bind:value={task.motion}
    />
  {/if}
</ActDialog>
