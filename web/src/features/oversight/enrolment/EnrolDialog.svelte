<!-- One member's devices, and the three ways in which an officer invites them to enrol. -->
<script lang="ts">
  import { untrack } from 'svelte';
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
  import EnrolCards from './EnrolCards.svelte';
  import EnrolDevice from './EnrolDevice.svelte';
  import type { CellUrl, EnrolmentCards, Enrolments, MemberEnrolment } from './enrolments';

  interface Props {
    base: CellUrl;
    enrolments: Enrolments;
    member: MemberEnrolment;
    onclose: () => void;
  }
  let { base, enrolments, member, onclose }: Props = $props();
  const t = texts(enrolOfficer);
  const url = $derived(`${base}/members/${member.member_id}` as const);
  const action = new Action({ stepUp: true });
  const mayChange = $derived(!!enrolments.value?.may_change);
  const invitation = $derived(member.invitations[0]);
  let onScreen = $state.raw<EnrolmentCards['cards'][number] | undefined>();
  let printed = $state.raw<EnrolmentCards | null>(null);
  let typing = $state(false);
  let contact = $state('');

  // The code leaves the screen once it is used or has expired.
  const shown = $derived(invitation?.way === 'officer' ? onScreen : undefined);
  untrack(() => enrolments).poll(() => !!shown && 2000);

  const invite = (way: 'officer' | 'card') =>
    action.run(async () => {
      const issued = await post(`${url}/invitation`, { way });
      await enrolments.reload();
      if (way === 'card') printed = issued;
      else onScreen = issued.cards[0];
    }, way);

  const change = (send: () => Promise<Enrolments['value']>) =>
    action.run(async () => (enrolments.value = await send()));

  const sendLink = () =>
    action.run(async () => {
      if (typing) enrolments.value = await post(`${url}/contact`, { contact });
      typing = false;
      if (member.contact) enrolments.value = await post(`${url}/link`);
    }, 'contact');
</script>

{#if printed}
  <EnrolCards cards={printed} onclose={() => (printed = null)} />
{:else if !action.awaitingStepUp}
  <Dialog
    title={t('of', { name: member.name })}
    {onclose}
    onsubmit={() => typing && void sendLink()}
  >
    {#if shown}
      <p>{t('scan', { time: clock(shown.expires_at) })}</p>
      <div class="qr" role="img" aria-label={t('qr')}>{@html shown.qr_svg}</div>
      <p class="code">{shown.link.split('#')[0]}<br /><b>{shown.code}</b></p>
    {:else if typing}
      <Field
        label={t('contact')}
        hint={t(member.contact ? 'contact.change' : 'contact.hint')}
        autocomplete="off"
        autocapitalize="none"
        bind:value={contact}
      />
      <Button kind="primary" type="submit" busy={action.busy}>{t('contact.save')}</Button>
    {:else}
      {#if member.devices.length || invitation || member.contact}
        <Rows>
          {#each member.devices as device (device.id)}
            {@const path = `${url}/devices/${device.id}` as const}
            <EnrolDevice
              {device}
              {mayChange}
              oncheck={() => change(() => post(`${path}/check`))}
              onrevoke={(disowned) => change(() => post(`${path}/revoke`, { disowned }))}
            />
          {/each}
          {#if invitation}
            {@const until = { time: clock(invitation.expires_at), day: day(invitation.expires_at) }}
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
            {@const { email, phone, verified_by: by, verified_at } = member.contact}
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
        <Button busy={action.running === 'officer'} onclick={() => invite('officer')}>
          {t('way.officer')}
        </Button>
        <Button busy={action.running === 'card'} onclick={() => invite('card')}>
          {t('way.card')}
        </Button>
        <Button
          busy={action.running === 'contact'}
          blocked={enrolments.value?.channels.length ? '' : t('contact.off')}
          onclick={() => (member.contact ? sendLink() : (typing = true))}
        >
          {t('way.contact')}
        </Button>
      {/if}
    {/if}
    <ErrorText text={action.error} />
    {#snippet foot()}<Button kind="quiet" onclick={onclose}>{t('close')}</Button>{/snippet}
  </Dialog>
{/if}
<StepUp {action} />

<style>
  .qr {
    width: min(280px, 100%);
    margin: 0 auto;
    background: var(--page);
  }
  .qr :global(svg) {
    display: block;
  }
  .code {
    text-align: center;
    overflow-wrap: anywhere;
  }
</style>
