<!-- The dialog in which a member reports on their task. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/work';
  import type { Task } from '$lib/api/types';

  interface Props {
    task: Task;
    onchange: () => Promise<unknown>;
    onclose: () => void;
  }
  let { task, onchange, onclose }: Props = $props();
  const STATES = ['ongoing', 'done', 'blocked'] as const;
  const options = STATES.map((value) => ({ value, label: t(`state.${value}`) }));
  let progress = $state<(typeof STATES)[number]>('ongoing');
  let text = $state('');

  async function send() {
    await post(`/api/cells/${task.cell_id}/task-reports`, { task: task.id, state: progress, text });
    await onchange();
    onclose();
  }

  keepUnsent(
    () => `task-report/${task.id}`,
    () => ({ progress, text }),
    (kept) => ({ progress, text } = kept),
  );
</script>

<FormDialog title={t('report')} act={t('send')} cancel={t('cancel')} onact={send} {onclose}>
  <p><b>{task.text}</b></p>
  <Select label={t('state')} {options} bind:value={progress} />
  <Field label={t('text')} hint={t('seenBy')} rows={3} maxlength={1000} bind:value={text} />
</FormDialog>
