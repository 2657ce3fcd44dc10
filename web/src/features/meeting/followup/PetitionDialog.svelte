<!-- The dialog that enters a petition to the upper committee. -->
<script lang="ts">
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import ActDialog from '$features/session/console/ActDialog.svelte';
  import PersonSelect from '$features/session/console/PersonSelect.svelte';

  let { controller, onclose }: { controller: ConsoleController; onclose: () => void } = $props();
  let text = $state('');
  let person = $state('');
  const body = () => ({ text, person: person || null });

  keepUnsent(
    'petition',
    () => ({ text, person }),
    (kept) => ({ text, person } = kept),
  );
</script>

<ActDialog {controller} title={t('petition.make')} command="petition" {body} {onclose}>
  <Field
    label={t('petition.text')}
    hint={t('petition.help')}
    bind:value={text}
    rows={3}
    maxlength={2000}
  />
  <CharacterNotice {text} />
  <PersonSelect
    people={controller.view.people}
    label={t('petition.who')}
    empty={t('petition.all')}
    bind:value={person}
  />
</ActDialog>
