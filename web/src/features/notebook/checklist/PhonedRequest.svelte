<!-- The dialog that enters an absence request for a member who has telephoned. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { month } from '$texts/vi/month';
  import type { Absences } from '$lib/api/types';

  interface Props {
    session: string;
    members: Absences['others'];
    onsaved: (absences: Absences) => void;
    onclose: () => void;
  }
  let { session, members, onsaved, onclose }: Props = $props();
  const t = texts(month);
  let member_id = $state('');
  let reason = $state('');
  let tried = $state(false);

  async function save() {
    tried = true;
    if (!member_id) return;
    const body = { member_id, coming: false, reason };
    onsaved(await post(`/api/sessions/${session}/absences/enter`, body));
    onclose();
  }
</script>

<FormDialog title={t('enter')} act={t('enter.act')} cancel={t('cancel')} onact={save} {onclose}>
  <Select
    label={t('enter.who')}
    empty={t('enter.choose')}
    error={tried && !member_id ? t('enter.missing') : ''}
    options={members.map((one) => ({ value: one.member_id, label: one.name }))}
    bind:value={member_id}
  />
  <Field label={t('enter.reason')} maxlength={500} bind:value={reason} />
  <CharacterNotice text={reason} />
</FormDialog>
