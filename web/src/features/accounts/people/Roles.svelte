<!-- The dialog that assigns roles in a cell. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, put } from '$lib/api/client';
  import type { Cell, Member } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import { admin } from '$texts/vi/admin';
  import { fieldValue } from '$texts/vi/edit';
  import MemberEffects from './MemberEffects.svelte';
  import StepUp from '../identity/StepUp.svelte';
  import AwaitsApproval from '../access/AwaitsApproval.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';

  let { cell, onclose }: { cell: Cell; onclose: () => void } = $props();
  const t = texts(admin);
  const members = resource(() => get(`/api/cells/${cell.id}/members`));
  const ROLES = (['secretary', 'deputy', 'officer', 'administrator'] as const).slice(
    0,
    self.has('administrator') ? undefined : 2,
  );
  const action = new Action({ stepUp: true });
  let changing = $state.raw<Member | null>(null);
  let waits = $state(false);
  let effects = $state<MemberEffects>();
  const options = ROLES.map((value) => ({ value, label: t(`role.${value}`) }));
  const edit = $derived(
    changing &&
      new Edit(changing, {
        formOf: ({ roles }) => ({ roles }),
        reload: async () =>
          (await get(`/api/cells/${cell.id}/members`)).members.find(
            ({ id }) => id === changing?.id,
          ),
        describe: ({ after }) => fieldValue(t('cells.roles'), after, options),
        // Nobody grants a combination of rights that they have not seen.
        whole: ['roles'],
      }),
  );

  async function save() {
    if (!(await effects?.accepted())) return;
    await edit?.save(async (form, { id, revision }) => {
      // The checkboxes drop a role that they do not offer.
      const kept = changing?.roles.filter((role) => !ROLES.includes(role)) ?? [];
      const roles = [...new Set([...form.roles, ...kept])];
      const changed = await put(`/api/members/${id}/roles`, { roles, revision });
      waits = !!changed.roles_waiting?.length;
    });
    await effects?.amend();
    changing = null;
    void members.reload();
  }
  const words = (member: Member) =>
    member.roles.length
      ? member.roles.map((role) => t(`role.${role}`)).join(', ')
      : t('roles.none');
</script>

{#if changing && edit}
  <FormDialog
    wide
    title={t('roles.of', { name: changing.name })}
    act={t('save')}
    cancel={t('cancel')}
    {action}
    onact={save}
    onclose={() => (changing = null)}
  >
    <p class="second">{t('roles.help')}</p>
    <Checkboxes label={t('cells.roles')} {options} bind:chosen={edit.form.roles} />
    <OthersChanges {edit} />
    <MemberEffects bind:this={effects} cell={cell.id} memberId={changing.id} change={edit.form} />
  </FormDialog>
{:else}
  <Dialog wide title={t('roles.title', { cell: cell.name })} {onclose}>
    {#if waits}<AwaitsApproval />{/if}
    <Loaded of={members}>
      {#snippet children(value)}
        <ul>
          {#each value.members.filter((member) => !member.left_at) as member (member.id)}
            <li>
              <div>
                <b>{member.name}</b>
                <span class="meta">{words(member)}</span>
              </div>
              <Button
                small
                kind="quiet"
                onclick={() => {
                  action.error = '';
                  changing = member;
                }}
              >
                {t('roles.change')}<span class="sr"> {member.name}</span>
              </Button>
            </li>
          {/each}
        </ul>
      {/snippet}
    </Loaded>
    {#snippet foot()}<Button onclick={onclose}>{t('close')}</Button>{/snippet}
  </Dialog>
{/if}
<!-- Above the form, which keeps the warning that was read and the reason that was typed. -->
<StepUp {action} />

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
    padding: 8px 0;
    border-bottom: 1px solid var(--line);
  }
  li div {
    display: flex;
    flex-direction: column;
  }
</style>
