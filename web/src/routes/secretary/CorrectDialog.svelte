<!-- The dialog that corrects or strikes a note. -->
<script lang="ts">
  import type { Note } from '$lib/api/types';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from '../chair/controller.svelte';
  import ActDialog from '../course/ActDialog.svelte';

  let {
    controller,
    note,
    onclose,
  }: { controller: ConsoleController; note: Note; onclose: () => void } = $props();
  // svelte-ignore state_referenced_locally
  let text = $state(note.text);
  const body = () => ({ note: note.id, text });
</script>

<ActDialog {controller} title={t('note.correct.title')} command="correct-note" {body} {onclose}>
  <Field
    label={t('note.words')}
    hint={t('note.help')}
    bind:value={text}
    rows={5}
    maxlength={4000}
  />
</ActDialog>
