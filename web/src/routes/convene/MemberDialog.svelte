<!-- The dialog that edits a member, and issues an invitation, a card of codes or a reset. -->
<script lang="ts">
  import CreditCard from '@lucide/svelte/icons/credit-card';
  import KeyRound from '@lucide/svelte/icons/key-round';
  import MailOpen from '@lucide/svelte/icons/mail-open';
  import { untrack } from 'svelte';
  import { Action } from '$lib/action.svelte';
  import { post, put } from '$lib/api/client';
  import type { Card, Invitation, Member, MemberBody } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { isGeneratedNumber } from '$lib/i18n/phone';
  import { self } from '$lib/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { convene } from '$texts/vi/convene';
  import StepUp from '../member/StepUp.svelte';
  import { dayInWords } from './agenda';
  import CardDialog from './CardDialog.svelte';
  import { CIRCUMSTANCES } from './circumstances';
  import InvitationLink from './InvitationLink.svelte';
  import { permissionsOver } from './permissions';

  interface Props {
    cell: string;
    member: Member | null;
    onclose: () => void;
    onsaved: () => void;
  }
  let { cell, member, onclose, onsaved }: Props = $props();
  const t = texts(convene);
  const STANDINGS = ['exempt', 'suspended', 'detained'] as const;
  // The dialog lives for one member.
  const first = untrack(() => member);
  let name = $state(first?.name ?? '');
  let phone = $state(isGeneratedNumber(first?.phone ?? '') ? '' : (first?.phone ?? ''));
  let email = $state(first?.email ?? '');
  let kind = $state<MemberBody['kind']>(first?.kind ?? 'official');
  let standing = $state(STANDINGS.filter((one) => first?.[one]));
  let temporary = $state<Member['temporary']>(first?.temporary ?? 'none');
  let circumstance = $state<Member['circumstance']>(first?.circumstance ?? 'none');
  let honour = $state(first?.honour ?? '');
  let left = $state(first?.left_at ?? '');
  const powers = first && permissionsOver(first, self.me);
  const action = new Action({ stepUp: true });

  let card = $state.raw<Card | null>(null);
  let invitation = $state.raw<Invitation | null>(null);
  let resetting = $state(false);
  let reason = $state('');
  let announcement = $state('');

  const written = $derived<MemberBody>({
    name: name.trim(),
    phone: phone.trim(),
    email: email.trim(),
    kind,
    exempt: standing.includes('exempt'),
    suspended: standing.includes('suspended'),
    detained: standing.includes('detained'),
    temporary,
    circumstance,
    honour: honour.trim().replace(/\s+/g, ' '),
    left_at: left || null,
  });
  let saved = $state(untrack(() => JSON.stringify(written)));
  let number = $state(first?.phone ?? '');
  const dirty = $derived(JSON.stringify(written) !== saved);
  let unsaved = $state<Unsaved>();

  async function keep() {
    const body = written;
    if (member) number = (await put(`/api/members/${member.id}`, body)).phone;
    else await post(`/api/cells/${cell}/members`, body);
    saved = JSON.stringify(body);
  }
  const save = () =>
    action.run(async () => {
      await keep();
      onsaved();
    });

  /** Card, invitation and reset are for the member as written here. */
  const issue = () =>
    action.run(async () => {
      if (dirty) await keep();
      card = await post(`/api/members/${member?.id}/card`);
    });

  const invite = () =>
    action.run(async () => {
      if (dirty) await keep();
      invitation = await post(`/api/members/${member?.id}/invitation`);
    });

  const reset = () =>
    action.run(async () => {
      if (reason.trim().length < 3) {
        action.error = t('member.reset.missing');
        return;
      }
      if (dirty) await keep();
      await post(`/api/members/${member?.id}/reset`, { reason: reason.trim() });
      resetting = false;
      announcement = t('member.reset.sent');
    });

  const kinds = (['official', 'probationary'] as const).map((value) => ({
    value,
    label: t(`member.kind.${value}`),
  }));
  const standings = STANDINGS.map((value) => ({ value, label: t(`member.${value}`) }));
  const places = (['none', 'elsewhere', 'here'] as const).map((value) => ({
    value,
    label: t(`member.temporary.${value}`),
  }));
  const circumstances = CIRCUMSTANCES.map((value) => ({
    value,
    label: t(`circumstance.${value}`),
  }));
</script>

{#if card}
  <CardDialog {card} phone={number} onclose={onsaved} />
{:else if invitation}
  <InvitationLink {invitation} phone={number} onclose={onsaved} />
{:else}
  <Dialog
    wide
    title={member ? t('member.title.edit', { name: member.name }) : t('member.title.new')}
    onclose={() => unsaved?.before(onclose)}
    onsubmit={save}
  >
    <div class="grid">
      <Field label={t('member.name')} bind:value={name} autocomplete="off" required />
      <Field
        label={t('member.phone')}
        hint={isGeneratedNumber(first?.phone ?? '')
          ? t('member.phone.made', { number: first?.phone ?? '' })
          : t('member.phone.hint')}
        type="tel"
        bind:value={phone}
        autocomplete="off"
      />
      <Field
        label={t('member.email')}
        hint={t('member.email.hint')}
        type="email"
        bind:value={email}
        autocomplete="off"
      />
      <Select label={t('member.kind')} bind:value={kind} options={kinds} />
      <Select label={t('member.temporary')} bind:value={temporary} options={places} />
      <Select label={t('member.circumstance')} bind:value={circumstance} options={circumstances} />
      <!-- Two lines: a decoration's name is longer than a phone is wide. -->
      <Field
        label={t('member.honour')}
        rows={2}
        bind:value={honour}
        placeholder={t('member.honour.hint')}
      />
      <DateField
        label={t('member.left_at')}
        hint={left ? dayInWords(left) : t('member.left_at.hint')}
        bind:value={left}
      />
      <Checkboxes label={t('member.standing')} options={standings} bind:chosen={standing} />
    </div>
    {#if member && !member.left_at}
      <div class="services">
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
        {#if powers?.leads}
          <Button small kind="quiet" onclick={() => (resetting = !resetting)}>
            {#snippet icon()}<KeyRound size={20} />{/snippet}
            {t('member.reset')}
          </Button>
        {/if}
      </div>
      {#if !powers?.card}
        <p class="second">{t(powers?.leads ? 'member.card.above' : 'member.card.leaders')}</p>
      {/if}
      {#if resetting}
        <div class="reset">
          <Field
            label={t('member.reset.reason')}
            hint={t('member.reset.help')}
            bind:value={reason}
          />
          <Button small busy={action.busy} onclick={reset}>{t('member.reset')}</Button>
        </div>
      {/if}
    {/if}
    {#if announcement}<p role="status"><b>{announcement}</b></p>{/if}
    <ErrorText text={action.error} />
    {#snippet foot()}
      <Button onclick={onclose}>{t('cancel')}</Button>
      <Button kind="primary" type="submit" busy={action.busy}>{t('save')}</Button>
    {/snippet}
  </Dialog>
{/if}
<Unsaved bind:this={unsaved} when={() => dirty && !action.busy} />
<StepUp {action} />

<style>
  .grid {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
    align-items: start;
    gap: 16px;
  }
  .services {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .reset {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 10px;
    padding: 16px;
    border-radius: var(--r-control);
    background: var(--sunken);
  }
</style>
