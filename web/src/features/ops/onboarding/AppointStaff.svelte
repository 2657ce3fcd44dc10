<!-- The checklist's way to add an officer or an administrator, who is invited at once. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { StaffAdded, StaffPerson } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { setup as words } from '$texts/vi/setup';
  import AwaitsApproval from '$features/accounts/access/AwaitsApproval.svelte';
  import NewStaffDialog from '$features/accounts/bodies/NewStaffDialog.svelte';
  import InviteEach, { type Invitee } from './InviteEach.svelte';

  interface Props {
    role: 'officer' | 'administrator';
    /** They hold the role and have not signed in. */
    awaited: StaffPerson[];
    isNext: boolean;
    onchange: () => unknown;
  }
  let { role, awaited, isNext, onchange }: Props = $props();
  const t = texts(words);
  const tree = resource(() => get('/api/admin/bodies'));
  const people = $derived(
    awaited.map((person) => ({ ...person, id: person.account_id, isInvited: true })),
  );
  const makeLink = (id: string) => post(`/api/admin/staff/${id}/invitation`);
  let inviting = $state<{ invite: (person: Invitee) => void }>();
  let adding = $state(false);
  let awaitsApproval = $state(false);

  async function added({ account_id, awaits_approval }: StaffAdded) {
    adding = false;
    awaitsApproval = awaits_approval;
    await onchange();
    const person = people.find(({ id }) => id === account_id);
    if (person) inviting?.invite(person);
  }
</script>

{#if awaitsApproval}<AwaitsApproval />{/if}
<InviteEach bind:this={inviting} {people} {isNext} {makeLink}>
  {#if !people.length}
    <Button small kind={isNext ? 'primary' : 'quiet'} onclick={() => (adding = true)}>
      {t(`${role}.do`)}
    </Button>
  {/if}
</InviteEach>
<ErrorText text={tree.error} />
{#if adding && tree.value}
  <NewStaffDialog
    tree={tree.value}
    body=""
    {role}
    ondone={(answer) => void added(answer)}
    onclose={() => (adding = false)}
  />
{/if}
