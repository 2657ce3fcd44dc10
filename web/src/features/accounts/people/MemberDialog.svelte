<!-- The dialog that edits a member, and issues an invitation or a card of codes. -->
<script lang="ts">
  import CreditCard from '@lucide/svelte/icons/credit-card';
  import KeyRound from '@lucide/svelte/icons/key-round';
  import MailOpen from '@lucide/svelte/icons/mail-open';
  import Trash from '@lucide/svelte/icons/trash-2';
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { del, get, post, put } from '$lib/api/client';
  import type { Card, Invitation, Member } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { go } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { convene } from '$texts/vi/convene';
  import { recovery } from '$texts/vi/recovery';
  import { t as roster } from '$texts/vi/roster';
  import StepUp from '../identity/StepUp.svelte';
  import HelpBackIn from '../recovery/HelpBackIn.svelte';
  import CardDialog from './CardDialog.svelte';
  import InvitationLink from './InvitationLink.svelte';
  import MemberEffects from './MemberEffects.svelte';
  import MemberFields, { describeChange, memberBody, memberForm } from './MemberFields.svelte';
  import { permissionsOver } from './permissions';

  interface Props {
    cell: string;
    member: Member | null;
    onclose: () => void;
    onsaved: () => void;
  }
  let { cell, member, onclose, onsaved }: Props = $props();
  const t = texts(convene);
  // The dialog lives for one member.
  const first = untrack(() => member);
  const edit = new Edit(first, {
    formOf: memberForm,
    reload: async () =>
      (await get(`/api/cells/${cell}/members`)).members.find(({ id }) => id === first?.id),
    describe: describeChange,
  });
  const form = $derived(edit.form);
  const powers = first && permissionsOver(first, self.me);
  const action = new Action({ stepUp: true });

  let card = $state.raw<Card | null>(null);
  let invitation = $state.raw<Invitation | null>(null);
  let helping = $state(false);

  let number = $state(first?.phone ?? '');
  const dirty = $derived(edit.dirty);
  let fields = $state<MemberFields>();
  let effects = $state<MemberEffects>();
  let deleting = $state(false);

  /** Saves and amends the summonses, unless a warning must be read first. */
  async function saved(): Promise<boolean> {
    if (fields?.hasUnreadableDate()) {
      action.error = roster('unreadable');
      return false;
    }
    if (!(await effects?.accepted())) return false;
    await edit.save(async (sent, read) => {
      const body = memberBody(sent);
      if (!read) return void (await post(`/api/cells/${cell}/members`, body));
      const stored = await put(`/api/members/${read.id}`, { ...body, revision: read.revision });
      number = stored.phone;
      return stored;
    });
    await effects?.amend();
    return true;
  }

  const save = () =>
    action.run(async () => {
      if (!(await saved())) return;
      if (!form.left_at || first?.id !== self.me?.member_id) return onsaved();
      // The cell's pages are closed to somebody who has left it.
      await self.load();
      go('/', { replace: true });
    });

  /** Card, invitation and recovery are for the member as written here. */
  const issue = () =>
    action.run(async () => {
      if (dirty && !(await saved())) return;
      card = await post(`/api/members/${member?.id}/card`);
    });

  const invite = () =>
    action.run(async () => {
      if (dirty && !(await saved())) return;
      invitation = await post(`/api/members/${member?.id}/invitation`);
    });

  const requestAccount = () =>
    action.run(async () => {
      if (dirty && !(await saved())) return;
      const asked = await post(`/api/members/${member?.id}/account-request`);
      if (asked.account_waits || asked.control !== 'manages') go('/de-nghi');
      else onsaved();
    });

  const help = () =>
    action.run(async () => {
      if (dirty && !(await saved())) return;
      helping = true;
    });

  async function remove() {
    await del(`/api/members/${member?.id}`);
    onsaved();
  }
</script>

{#if card}
  <CardDialog {card} phone={number} onclose={onsaved} />
{:else if invitation}
  <InvitationLink {invitation} phone={number} onclose={onsaved} />
{:else if helping && member}
  <HelpBackIn {cell} member={member.id} onclose={onsaved} />
{:else if deleting && member}
  <FormDialog
    title={t('member.delete.sure', { name: member.name })}
    act={t('member.delete')}
    cancel={t('cancel')}
    onact={remove}
    onclose={() => (deleting = false)}
  >
    <p>{t('member.delete.line')}</p>
  </FormDialog>
{:else}
  <Dialog
    wide
    title={member ? t('member.title.edit', { name: member.name }) : t('member.title.new')}
    unsaved={dirty}
    {onclose}
    onsubmit={save}
  >
    <MemberFields bind:this={fields} {cell} member={first} {edit} />
    {#if member && !member.left_at}
      <div class="services">
        {#if member.account_waits || member.control === 'shares'}
          <Button small busy={action.busy} onclick={requestAccount}>{t('member.account')}</Button>
        {/if}
        {#if !member.has_factor && powers?.invite}
          <Button small kind="quiet" busy={action.busy} onclick={invite}>
            {#snippet icon()}<MailOpen size={20} />{/snippet}
            {t('member.invite')}
          </Button>
        {/if}
        {#if powers?.card}
          <Button small kind="quiet" busy={action.busy} onclick={issue}>
            {#snippet icon()}<CreditCard size={20} />{/snippet}
            {t('member.card')}
          </Button>
        {/if}
        {#if member.account_id !== self.me?.account_id}
          <Button small kind="quiet" busy={action.busy} onclick={help}>
            {#snippet icon()}<KeyRound size={20} />{/snippet}
            {texts(recovery)('open')}
          </Button>
        {/if}
        {#if !member.roles.length}
          <Button small kind="quiet" onclick={() => (deleting = true)}>
            {#snippet icon()}<Trash size={20} />{/snippet}
            {t('member.delete')}
          </Button>
        {/if}
      </div>
      {#if !powers?.card}
        <p class="second">{t(powers?.leads ? 'member.card.above' : 'member.card.leaders')}</p>
      {/if}
    {/if}
    <OthersChanges {edit} />
    <MemberEffects
      bind:this={effects}
      {cell}
      memberId={member?.id ?? null}
      change={{ member: memberBody(form) }}
    />
    <ErrorText text={action.error} />
    {#snippet foot(close)}
      <Button onclick={close}>{t('cancel')}</Button>
      <Button kind="primary" type="submit" busy={action.busy}>{t('save')}</Button>
    {/snippet}
  </Dialog>
{/if}
<Unsaved when={() => dirty && !action.busy} />
<StepUp {action} />

<style>
  .services {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
