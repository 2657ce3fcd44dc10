<!-- The dialog that corrects or strikes a note. -->
<script lang="ts">
  import type { Note } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/course';
  import { fieldValue } from '$texts/vi/edit';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import ActDialog from '$features/session/console/ActDialog.svelte';

  let {
    controller,
    note,
    onclose,
  }: { controller: ConsoleController; note: Note; onclose: () => void } = $props();
  // svelte-ignore state_referenced_locally
  const edit = new Edit(note, {
    formOf: ({ text }) => ({ text }),
    reload: () => controller.view.notes.find(({ id }) => id === note.id),
    describe: ({ after }) => fieldValue(t('note.words'), after),
  });
  const body = () => ({ note: note.id, ...edit.form });

  keepUnsentEdit(() => `note/${note.id}`, edit);
</script>

<ActDialog
  {controller}
  title={t('note.correct.title')}
  command="correct-note"
  {body}
  {edit}
  {onclose}
>
  <Field
    label={t('note.words')}
    hint={t('note.help')}
    bind:value={edit.form.text}
    rows={5}
    maxlength={4000}
  />
  <CharacterNotice text={edit.form.text} />
</ActDialog>
