<!-- The dialog that adds a note to an item or a turn which has none. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { LabelledItem } from '$lib/api/types';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Select from '$lib/ui/Select.svelte';
  import PersonSelect from '$features/session/console/PersonSelect.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import ActDialog from '$features/session/console/ActDialog.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { t } from '$texts/vi/closing-check';
  import { t as course } from '$texts/vi/course';

  interface Props {
    controller: ConsoleController;
    items: LabelledItem[];
    person?: string;
    onclose: () => void;
  }
  let { controller, items, person = '', onclose }: Props = $props();
  const options = untrack(() => items).map(({ id, label, title }) => ({
    value: id,
    label: `${label}. ${title}`,
  }));
  const note = $state({ item: options[0]?.value ?? '', person: untrack(() => person), text: '' });
  const body = () => ({ ...note, person: note.person || null });

  keepUnsent(
    'missing-note',
    () => note,
    (kept) => Object.assign(note, kept),
  );
</script>

<ActDialog {controller} title={t('notes')} command="note" {body} {onclose}>
  <Select label={t('notes.item')} {options} bind:value={note.item} />
  <PersonSelect
    people={[...controller.view.people, ...(controller.view.guest_people ?? [])]}
    label={course('note.who')}
    empty={course('note.nobody')}
    bind:value={note.person}
  />
  <Field label={course('note.words')} bind:value={note.text} rows={3} maxlength={4000} />
  <CharacterNotice text={note.text} />
</ActDialog>
