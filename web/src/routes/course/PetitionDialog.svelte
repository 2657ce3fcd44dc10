<!-- What a member, or the whole session, asks of the upper committee. -->
<script lang="ts">
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/course';
  import type { Desk } from '../chair/desk.svelte';
  import ActDialog from './ActDialog.svelte';
  import PersonSelect from './PersonSelect.svelte';

  let { desk, onclose }: { desk: Desk; onclose: () => void } = $props();
  let text = $state('');
  let person = $state('');
  const body = () => ({ text, person: person || null });
</script>

<ActDialog {desk} title={t('petition.make')} command="petition" {body} {onclose}>
  <Field
    label={t('petition.text')}
    hint={t('petition.help')}
    bind:value={text}
    rows={3}
    maxlength={2000}
  />
  <PersonSelect
    people={desk.view.people}
    label={t('petition.who')}
    empty={t('petition.all')}
    bind:value={person}
  />
</ActDialog>
