<!-- One member's devices, and the three ways in which an officer invites them to enrol. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { del, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import EnrolDevice from './EnrolDevice.svelte';
  import type { CellUrl, Enrolments, MemberEnrolment } from './enrolments';

  interface Props {
    base: CellUrl;
    enrolments: Enrolments;
    member: MemberEnrolment;
    oninvite: (way: 'officer' | 'card') => void;
    onclose: () => void;
  }
  let { base, enrolments, member, oninvite, onclose }: Props = $props();
  const t = texts(enrolOfficer);
  const url = $derived(`${base}/members/${member.member_id}` as const);
  const action = new Action({ stepUp: true });
  const mayChange = $derived(!!enrolments.value?.may_change);
  const invitation = $derived(member.invitations[0]);
  const channels = $derived(enrolments.value?.channels ?? []);
  /** The one channel that is configured, or `both`. */
  const offered = $derived(channels.length > 1 ? 'both' : channels[0]);
  const canSendTo = (address: string) => channels.includes(address.includes('@') ? 'email' : 'sms');
  const reachable = $derived(
    !!member.contact && canSendTo(member.contact.email || member.contact.phone),
  );
  let typing = $state(false);
  let contact = $state('');

  const change = (send: () => Promise<Enrolments['value']>) =>
    action.run(async () => (enrolments.value = await send()));

  const sendLink = () =>
    action.run(async () => {
      if (typing) enrolments.value = await post(`${url}/contact`, { contact });
      typing = false;
      if (reachable) enrolments.value = await post(`${url}/link`);
    }, 'contact');
</script>

{#if !action.awaitingStepUp}
  <Dialog
    title={t('of', { name: member.name })}
    {onclose}
    onsubmit={() => typing && void sendLink()}
  >
    {#if typing}
      {#if offered && offered !== 'both'}<p>{t(`contact.only.${offered}`)}</p>{/if}
      <Field
        label={t('contact')}
        hint={t(member.contact ? 'contact.change' : 'contact.hint')}
        autocomplete="off"
        autocapitalize="none"
        bind:value={contact}
      />
      <Button kind="primary" type="submit" busy={action.busy}>
        {t(contact.trim() && canSendTo(contact) ? 'contact.save' : 'contact.keep')}
      </Button>
    {:else}
      {#if member.devices.length || invitation || member.contact}
        <Rows>
          {#each member.devices as device (device.id)}
            {const path = $derived(`${url}/devices/${device.id}` as const)}
            <EnrolDevice
              {device}
              {mayChange}
              onrevoke={(disowned) => change(() => post(`${path}/revoke`, { disowned }))}
            />
          {/each}
          {#if invitation}
            {const until = $derived({
              time: clock(invitation.expires_at),
              day: day(invitation.expires_at),
            })}
            <li>
              <div role="status">{t(`open.${invitation.way}`, until)}</div>
              {#if mayChange}
                <Button small onclick={() => change(() => del(`${url}/invitation`))}>
                  {t('open.revoke')}
                </Button>
              {/if}
            </li>
          {/if}
          {#if member.contact}
            {const { email, phone, verified_by: by, verified_at } = $derived(member.contact)}
            <li>
              <div>
                <b>{email || phone}</b>
                <span class="meta">{t('contact.by', { by, day: day(verified_at) })}</span>
              </div>
              {#if mayChange}
                <Button small onclick={() => (typing = true)}>{t('contact.edit')}</Button>
              {/if}
            </li>
          {/if}
        </Rows>
      {:else if !mayChange}
        <p>{t('state.none')}</p>
      {/if}
      {#if mayChange && !member.has_left}
        <Button onclick={() => oninvite('officer')}>{t('way.officer')}</Button>
        <Button onclick={() => oninvite('card')}>{t('way.card')}</Button>
        {#if offered}
          <Button
            busy={action.running === 'contact'}
            onclick={() => (reachable ? sendLink() : (typing = true))}
          >
            {t(`way.${offered}`)}
          </Button>
        {/if}
      {/if}
    {/if}
    <ErrorText text={action.error} />
    {#snippet foot(close)}<Button kind="quiet" onclick={close}>{t('close')}</Button>{/snippet}
  </Dialog>
{/if}
<StepUp {action} />
