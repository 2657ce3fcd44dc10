<!-- Revokes a held phone whose number is not on the phone in the member's hand. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Radios from '$lib/ui/Radios.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import {
    unprovenDevices,
    type CellUrl,
    type Enrolments,
    type MemberEnrolment,
  } from './enrolments';

  interface Props {
    base: CellUrl;
    enrolments: Enrolments;
    members: MemberEnrolment[];
    onclose: () => void;
  }
  let { base, enrolments, members, onclose }: Props = $props();
  const t = texts(enrolOfficer);
  const action = new Action({ stepUp: true });
  const options = $derived(
    members.flatMap((member) =>
      unprovenDevices(member).map((device) => ({
        value: device.id,
        label: `${member.name}, ${device.number}`,
        memberId: member.member_id,
      })),
    ),
  );
  let chosen = $state('');

  async function revoke() {
    const phone = options.find((option) => option.value === chosen);
    if (!phone) {
      action.error = t('wrong.choose');
      return;
    }
    const url = `${base}/members/${phone.memberId}/devices/${phone.value}/revoke` as const;
    enrolments.value = await post(url, { disowned: true });
    onclose();
  }
</script>

{#if !action.awaitingStepUp}
  <FormDialog
    title={t('wrong')}
    act={t('revoke')}
    cancel={t('cancel')}
    {action}
    onact={revoke}
    {onclose}
  >
    <p>{t('wrong.why')}</p>
    <Radios label={t('wrong.choose')} {options} bind:value={chosen} />
  </FormDialog>
{/if}
<StepUp {action} />
