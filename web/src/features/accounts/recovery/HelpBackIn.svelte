<!-- A leader verifies a member who cannot get in, types their code, and waits for a second person. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get, post } from '$lib/api/client';
  import type { Recovery } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { nameAmong } from '$lib/i18n/namesakes';
  import { phone } from '$lib/i18n/phone';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Radios from '$lib/ui/Radios.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { recovery } from '$texts/vi/recovery';
  import StepUp from '../identity/StepUp.svelte';
  import Approvers from './Approvers.svelte';
  import SentRequest from './SentRequest.svelte';
  import Warnings from './Warnings.svelte';

  type Verification = Recovery['verified_by'];
  interface Props {
    cell: string;
    /** The id of the member, if the page knows who it is. */
    member?: string;
    /** A session has turned the microphone off for this form. */
    muted?: boolean;
    onclose: () => void;
  }
  let { cell, member = '', muted = false, onclose }: Props = $props();
  const t = texts(recovery);
  const CODE_DIGITS = 8;

  let memberId = $state(untrack(() => member));
  let verifiedBy = $state<Verification | ''>('');
  let typed = $state('');
  let sent = $state.raw<Recovery | null>(null);
  const code = $derived(typed.replace(/\D/g, ''));

  const roster = resource(() => get(`/api/cells/${cell}/members`));
  const current = $derived((roster.value?.members ?? []).filter((one) => !one.left_at));
  const choices = $derived(
    current
      .filter((one) => one.account_id !== self.me?.account_id)
      .map((one) => ({ value: one.id, label: nameAmong(one, current) })),
  );
  const chosen = $derived(roster.value?.members.find((one) => one.id === memberId));
  const facts = resource(() => (memberId ? get(`/api/members/${memberId}/recovery`) : null), {
    clear: true,
  });
  const browser = resource(
    () =>
      memberId && code.length >= CODE_DIGITS
        ? post(`/api/members/${memberId}/recovery/browser`, { code })
        : null,
    { clear: true },
  );

  /** The member for whom the leader has chosen to type the code, although an administrator can. */
  let insistedFor = $state('');
  const administrators = $derived(
    insistedFor === memberId ? [] : (facts.value?.better_verifiers ?? []),
  );

  const ways = $derived.by((): { value: Verification; label: string }[] => {
    const name = facts.value?.name ?? '';
    const number = facts.value?.phone;
    const inPerson = { value: 'in_person', label: t('verify.in_person', { name }) } as const;
    if (!number) return [inPerson];
    return [{ value: 'call', label: t('verify.call', { phone: phone(number) }) }, inPerson];
  });

  const action = new Action({ stepUp: true });

  // What was verified of one member says nothing of another.
  function choose(id: string) {
    memberId = id;
    verifiedBy = '';
    action.error = '';
  }

  const send = () =>
    action.run(async () => {
      if (!verifiedBy) {
        action.error = t('verify.missing');
        return;
      }
      sent = await post(`/api/members/${memberId}/recovery`, { code, verified_by: verifiedBy });
    });
</script>

{#if sent}
  <SentRequest {sent} cardFor={facts.value?.may_issue_card ? chosen : undefined} {onclose} />
{:else}
  <Dialog wide title={t('title')} {onclose} onsubmit={send}>
    {#if muted}<p class="meta">{t('muted')}</p>{/if}
    <Select
      label={t('who')}
      empty={t('choose')}
      options={choices}
      bind:value={() => memberId, choose}
    />
    <ErrorText text={roster.error || facts.error} />
    {#if facts.value && administrators.length}
      <p>
        <b>{t('leader', { name: facts.value.name, names: administrators.join(t('or')) })}</b>
        {t('leader.next')}
      </p>
    {:else if facts.value}
      {const heading = $derived(t(facts.value.phone ? 'verify' : 'verify.meet'))}
      <Warnings member={facts.value} />
      <div>
        <b>{heading}</b>
        {#if facts.value.phone}<p class="meta">{t('verify.why')}</p>{/if}
        <Radios label={heading} options={ways} bind:value={verifiedBy} />
      </div>
      <Field
        label={t('code')}
        hint={t('code.hint')}
        inputmode="numeric"
        autocomplete="off"
        error={browser.error}
        bind:value={typed}
      />
      {#if browser.value}
        <Banner kind="ok" title={t('code.found')}>
          {t('browser', { device: browser.value.device, time: clock(browser.value.created_at) })}
        </Banner>
      {/if}
      <p class="meta">{t('effect')}</p>
      <Approvers member={facts.value} />
      {#if action.error}
        <div {@attach (error) => error.scrollIntoView({ block: 'nearest' })}>
          <ErrorText text={action.error} />
        </div>
      {/if}
    {/if}
    {#snippet foot(close)}
      {#if administrators.length}
        <Button onclick={() => (insistedFor = memberId)}>{t('leader.myself')}</Button>
        <Button kind="primary" onclick={close}>{t('close')}</Button>
      {:else}
        <Button onclick={close}>{t('close')}</Button>
        {#if facts.value}
          <Button kind="primary" type="submit" busy={action.busy}>{t('send')}</Button>
        {/if}
      {/if}
    {/snippet}
  </Dialog>
{/if}
<StepUp {action} />
