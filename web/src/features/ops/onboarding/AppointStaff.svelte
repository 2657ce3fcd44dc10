<!-- The checklist's way to add an officer or an administrator, who is invited at once. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { Invitation, StaffAdded, StaffPerson } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { setup as words } from '$texts/vi/setup';
  import AwaitsApproval from '$features/accounts/access/AwaitsApproval.svelte';
  import NewStaffDialog from '$features/accounts/bodies/NewStaffDialog.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import PrivateLink from '$features/accounts/people/PrivateLink.svelte';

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
  const action = new Action({ stepUp: true });
  let adding = $state(false);
  let awaitsApproval = $state(false);
  let shown = $state.raw<{ invitation: Invitation; phone: string } | null>(null);

  function invite({ account_id, phone }: StaffPerson) {
    void action.run(async () => {
      shown = { invitation: await post(`/api/admin/staff/${account_id}/invitation`), phone };
    }, account_id);
  }

  async function added({ account_id, awaits_approval }: StaffAdded) {
    adding = false;
    awaitsApproval = awaits_approval;
    await onchange();
    const person = awaited.find((one) => one.account_id === account_id);
    if (person) invite(person);
  }
</script>

{#if awaitsApproval}<AwaitsApproval />{/if}
{#key shown}
  {#if shown}<PrivateLink invitation={shown.invitation} phone={shown.phone} />{/if}
{/key}
<div class="acts">
  {#each awaited as person (person.account_id)}
    <Button
      small
      kind="quiet"
      busy={action.running === person.account_id}
      onclick={() => invite(person)}
    >
      {t('invite.again', { name: person.name })}
    </Button>
  {:else}
    <Button small kind={isNext ? 'primary' : 'quiet'} onclick={() => (adding = true)}>
      {t(`${role}.do`)}
    </Button>
  {/each}
</div>
<ErrorText text={action.error || tree.error} />
{#if adding && tree.value}
  <NewStaffDialog
    tree={tree.value}
    body=""
    {role}
    ondone={(answer) => void added(answer)}
    onclose={() => (adding = false)}
  />
{/if}
<StepUp {action} />

<style>
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
