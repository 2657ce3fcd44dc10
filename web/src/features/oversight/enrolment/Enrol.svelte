<!-- A member enrols this phone at the upper committee, with the code of a card, screen or link. -->
<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { Action } from '$lib/state/action.svelte';
  import { errorMessage, post } from '$lib/api/client';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { inApp } from '$lib/browser/in-app';
  import { createCredential } from '$lib/browser/passkey';
  import { hasPlatformAuthenticator } from '$lib/browser/passkey-support';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { enrol } from '$texts/vi/enrol';
  import CommitteePage from './CommitteePage.svelte';
  import { browserKey, ownEnrolments, prove, rememberEnrolment } from './device';
  import HeldNumber from './HeldNumber.svelte';
  import LeaveApp from './LeaveApp.svelte';

  const t = texts(enrol);
  const insideApp = !!inApp(navigator.userAgent);
  // It stays in the address until it is used: "open in the browser" must take it along.
  let code = $state(location.hash.slice(1));
  let offer = $state.raw<components['schemas']['EnrolmentOffer'] | null>(null);
  let hasLock = $state(false);
  let done = $state(false);
  /** The member chose to type a code, although this phone has been enrolled. */
  let typing = $state(false);
  const own = resource(ownEnrolments);
  const held = $derived(own.value?.filter((one) => one.state === 'held') ?? []);
  const latest = $derived(own.value?.[0]);
  const showsOutcome = $derived(done || (!!latest && !code && !typing));
  // A phone that counts is held later, if two more members enrol on its network.
  own.poll(() => showsOutcome && (held.length || !latest ? 3000 : 6000));
  const opening = new Action();
  const enrolling = new Action({
    describe: (error) => (error instanceof DOMException ? t('notUnlocked') : errorMessage(error)),
  });

  const open = () =>
    opening.run(async () => {
      offer = null;
      done = false;
      hasLock = await hasPlatformAuthenticator();
      offer = await post('/api/enrolment/offer', { code });
    });

  /** The second card scanned on a shared phone may change only the address's fragment. */
  function openAddress() {
    code = location.hash.slice(1);
    if (code) void open();
  }
  openAddress();

  const enrolDevice = (withLock: boolean) =>
    enrolling.run(async () => {
      if (!offer) return;
      const { member_id: memberId, passkey_options: options } = offer;
      // First: Safari opens the lock only at once after a press.
      const credential = withLock ? await createCredential({ options }) : null;
      const key = await browserKey();
      const { signature = '' } = await prove({ memberId, silent: true, key }, 'enrol', code);
      // Before the server is asked, whose answer may be lost after it has enrolled the key.
      await rememberEnrolment(memberId);
      await post('/api/enrolment', { code, spki: key.spki, signature, credential });
      history.replaceState(null, '', location.pathname);
      own.value = null;
      await own.reload();
      done = true;
    });

  function typeCode() {
    code = '';
    offer = null;
    done = false;
    typing = true;
  }

  function submit(event: SubmitEvent) {
    event.preventDefault();
    void open();
  }
</script>

<svelte:window onhashchange={openAddress} />

<CommitteePage
  committee={offer?.committee ?? self.installation?.name ?? ''}
  member={offer?.member_name ?? (showsOutcome ? latest?.member_name : '')}
>
  {#if showsOutcome && held.length}
    <h1>{t('held')}</h1>
    {#each held as enrolment (enrolment.member_id)}<HeldNumber {enrolment} />{/each}
    <Banner kind="quiet" title={t('held.notDone')}>{t('held.updates')}</Banner>
    <p class="second">{t('held.later')}</p>
  {:else if showsOutcome && !latest}
    <h1>{t('title')}</h1>
    <p role="status">{t('checking')}</p>
    <ErrorText text={own.error} />
  {:else if showsOutcome && latest?.state === 'revoked'}
    <h1>{t('revoked')}</h1>
    <p role="status">{t('revoked.how')}</p>
  {:else if showsOutcome}
    <span class="done"><CircleCheck size={64} /></span>
    <h1>{t('done')}</h1>
    <p role="status">{t('doneLead')}</p>
    <p class="second">{t('lost')}</p>
  {:else}
    <h1>{t('title')}</h1>
    <LeaveApp />
    {#if offer}
      <p>{t('lead', { cell: offer.cell_name })}</p>
      <p class="second">{t('once')}</p>
    {:else if !insideApp}
      {#each held as enrolment (enrolment.member_id)}<HeldNumber {enrolment} />{/each}
      <form onsubmit={submit} novalidate>
        <Field
          label={t('code')}
          hint={t('codeLead')}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          bind:value={code}
          error={opening.error}
        />
        <Button kind="primary" type="submit" wide busy={opening.busy}>{t('next')}</Button>
      </form>
    {:else}
      <ErrorText text={opening.error} />
    {/if}
  {/if}
  {#snippet foot()}
    {#if showsOutcome}
      {#if latest && latest.state !== 'revoked'}
        <Button wide href="/xac-nhan">{t('waiting')}</Button>
      {/if}
      <Button kind="quiet" wide onclick={typeCode}>{t('another')}</Button>
    {:else if offer && !insideApp}
      <p><b>{t('only', { name: offer.member_name })}</b></p>
      {#if hasLock && !enrolling.error}<p class="second">{t('lock')}</p>{/if}
      <ErrorText text={enrolling.error} />
      <Button kind="primary" wide busy={enrolling.busy} onclick={() => enrolDevice(hasLock)}>
        {t('enrol')}
      </Button>
      {#if hasLock && enrolling.error}
        <Button wide onclick={() => enrolDevice(false)}>{t('withoutLock')}</Button>
      {/if}
    {/if}
  {/snippet}
</CommitteePage>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 20px;
  }
  .done {
    padding-top: 24px;
    color: var(--ok);
  }
</style>
