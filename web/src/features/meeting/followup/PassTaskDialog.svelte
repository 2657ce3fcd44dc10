<!-- Gives an earlier task to another member, and closes it for the member who has left. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { forRecord, t } from '$texts/vi/course';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { dayInWords } from '$lib/ui/date-input';
  import PersonSelect from '$features/session/console/PersonSelect.svelte';
  import type { Reviewed } from '$features/session/types';

  interface Props {
    controller: ConsoleController;
    task: Reviewed;
    onclose: () => void;
  }
  let { controller, task, onclose }: Props = $props();
  let person = $state('');
  // svelte-ignore state_referenced_locally
  let due = $state(task.new_due ?? task.due);
  const action = new Action();

  /** The new task comes first, so that a failure never leaves the work with nobody. */
  async function pass() {
    const name = controller.view.people.find((one) => one.id === person)?.name;
    if (!name || !due) {
      action.error = t('task.missing');
      return;
    }
    const result = forRecord('earlier.passed', { name });
    if (
      (await controller.send('give-task', { text: task.text, person, due })) &&
      (await controller.send('review-task', { task: task.id, outcome: 'dropped', result }))
    )
      onclose();
    else [action.error, controller.refused] = [controller.refused, ''];
  }
</script>

<FormDialog
  title={t('earlier.pass')}
  act={t('save')}
  cancel={t('cancel')}
  {action}
  onact={pass}
  {onclose}
>
  <p><b>{task.text}</b></p>
  <PersonSelect
    people={controller.view.people}
    label={t('task.who')}
    empty={t('choose')}
    bind:value={person}
  />
  <DateField label={t('task.due')} hint={dayInWords(due)} bind:value={due} />
</FormDialog>
