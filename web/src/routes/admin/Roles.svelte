<!-- The dialog that assigns roles in a cell. -->
<script lang="ts">
  import { Action } from '$lib/action.svelte';
  import { get, put } from '$lib/api/client';
  import type { Cell, Member } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import { admin } from '$texts/vi/admin';
  import StepUp from '../member/StepUp.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';

  let { cell, onclose }: { cell: Cell; onclose: () => void } = $props();
  const t = texts(admin);
  const members = resource(() => get(`/api/cells/${cell.id}/members`));
  const ROLES = ['secretary', 'deputy', 'officer', 'administrator'] as const;
  const action = new Action({ stepUp: true });
  let changing = $state.raw<Member | null>(null);
  let chosen = $state<(typeof ROLES)[number][]>([]);

  async function save() {
    await put(`/api/members/${changing?.id}/roles`, { roles: chosen });
    changing = null;
    void members.reload();
  }
  const words = (member: Member) =>
    member.roles.length
      ? member.roles.map((role) => t(`role.${role}`)).join(', ')
      : t('roles.none');
</script>

{#if action.awaitingStepUp}
  <StepUp {action} />
{:else if changing}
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
    <Checkboxes
      label={t('cells.roles')}
      options={ROLES.map((value) => ({ value, label: t(`role.${value}`) }))}
      bind:chosen
    />
  </FormDialog>
{:else}
  <Dialog wide title={t('roles.title', { cell: cell.name })} {onclose}>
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
                  chosen = [...member.roles];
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
