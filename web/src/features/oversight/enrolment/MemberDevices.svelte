<!-- In the register: whether a member has enrolled a device, and the way to the officer's acts. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import EnrolDialog from './EnrolDialog.svelte';
  import { stateOf, type CellUrl, type Enrolments } from './enrolments';

  interface Props {
    base: CellUrl;
    enrolments: Enrolments;
    memberId: string;
  }
  let { base, enrolments, memberId }: Props = $props();
  const t = texts(enrolOfficer);
  const KINDS = {
    check: 'warn',
    shared: 'ok',
    enrolled: 'ok',
    invited: 'line',
    none: 'quiet',
  } as const;
  const member = $derived(enrolments.value?.members.find((one) => one.member_id === memberId));
  let open = $state(false);
</script>

{#if member}
  {@const status = stateOf(member)}
  <Chip kind={KINDS[status]}>{t(`state.${status}`)}</Chip>
  <Button small kind="quiet" onclick={() => (open = true)}>
    {t(status === 'none' && enrolments.value?.may_change ? 'enrol' : 'show')}
    <span class="sr">{member.name}</span>
  </Button>
  {#if open}<EnrolDialog {base} {enrolments} {member} onclose={() => (open = false)} />{/if}
{/if}
