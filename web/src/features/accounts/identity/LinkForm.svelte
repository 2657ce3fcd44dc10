<!-- Signs the holder of an unused link in, asking only for what their device and the rules need. -->
<script lang="ts">
  import Fingerprint from '@lucide/svelte/icons/fingerprint-pattern';
  import { get, post } from '$lib/api/client';
  import type { LinkPreview } from '$lib/api/types';
  import { createCredential } from '$lib/browser/passkey';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { entry } from '$texts/vi/entry';
  import { signIn } from '$texts/vi/sign-in';
  import CannotGetIn from './CannotGetIn.svelte';
  import CodeInput from './CodeInput.svelte';
  import { justJoined, justRecovered, noteUnlock } from './device-memory';
  import EntryForm from './EntryForm.svelte';
  import { continueAtSignIn, finishSignIn } from './finish';
  import Illustration from './Illustration.svelte';
  import NewPasswordField from './NewPasswordField.svelte';
  import { forgetMember } from './remembered';
  import { returnPath } from './return-path';
  import { holderOf, sendLink } from './sent-link';
  import TextButton from './TextButton.svelte';
  import { describeUnlockFailure } from './unlocking';

  interface Props {
    token: string;
    link: LinkPreview;
    /** This device has a screen lock. */
    lock: boolean;
    /** The link, or the rule for its account, has changed since the page opened. */
    onover: () => void;
  }
  let { token, link, lock, onover }: Props = $props();
  const t = texts(entry);
  const s = texts(signIn);
  const action = new Action({ describe: describeUnlockFailure });
  const first = $derived(link.purpose === 'first_administrator');
  const recovered = $derived(link.purpose === 'recovery');

  /** The second factor. With `later`, the sign-in page offers an app or a new card. */
  type Factor = 'passkey' | 'card' | 'later';
  const withoutLock = $derived<Factor>(link.card_number ? 'card' : 'later');
  let chosen = $state<Factor | null>(null);
  const factor = $derived(chosen ?? (lock ? 'passkey' : withoutLock));
  const alone = $derived(factor === 'passkey' && link.unlock_alone);

  let name = $state('');
  let phone = $state('');
  let password = $state('');
  let code = $state('');
  let missing = $state({ password: '', code: '' });
  let unlockFailed = $state(false);
  /** Kept, so that a refused password does not ask for the lock again. */
  let created: Record<string, unknown> | undefined;

  function choose(other: Factor) {
    chosen = other;
    action.error = '';
  }

  async function createPasskey() {
    if (created) return created;
    // A new passkey overwrites the account's passkey on this device, so the link must still be
    // unused. Another tab may have used it since this page opened.
    const current = await post('/api/one-time-link/preview', { token });
    const options = { ...current.passkey.options };
    if (first) options.user = { ...(options.user as object), name: phone, displayName: name };
    try {
      created = await createCredential({ options });
    } catch (error) {
      unlockFailed = true;
      throw error;
    }
    return created;
  }

  async function enter() {
    const body = {
      token,
      credential: factor === 'passkey' ? await createPasskey() : null,
      new_password: alone ? null : password,
      card_code: factor === 'card' ? code : null,
      ...(first ? { name: name.trim(), phone: phone.trim() } : {}),
    };
    forgetMember();
    const { step } = await sendLink(token, holderOf(link, alone), () =>
      post('/api/one-time-link/sign-in', body),
    );
    justRecovered.value = recovered;
    if (step) {
      continueAtSignIn(step, returnPath());
      return;
    }
    const me = await get('/api/me');
    if (factor === 'passkey') noteUnlock(me);
    justJoined.value = true;
    await finishSignIn(me, returnPath(), true);
  }

  async function submit() {
    missing = {
      password: alone || password.length >= 10 ? '' : t('passwordShort'),
      code: factor !== 'card' || code.length === 6 ? '' : s('codeMissing'),
    };
    if (missing.password || missing.code) return;
    await action.run(enter);
    if (/^(passkey_|link_has_factor)/.test(action.code)) {
      created = undefined;
      unlockFailed = true;
    }
    if (/^(link_over|link_unknown|password_needed)$/.test(action.code)) onover();
  }
</script>

<EntryForm onsubmit={submit}>
  {#if recovered}<Banner kind="ok" title={t('recovered')}>{t('recoveredLead')}</Banner>{/if}
  <div>
    <h1>{first ? t('firstAdministrator') : t('greeting', { name: link.name })}</h1>
    {#if link.cell_name}<p class="second">{link.cell_name}</p>{/if}
  </div>
  {#if first}
    <Field label={t('linkName')} autocomplete="name" bind:value={name} />
    <Field label={s('phone')} type="tel" autocomplete="username" bind:value={phone} />
  {/if}
  {#if alone}
    <Illustration icon={Fingerprint}>
      {t('lockWillAsk')} <b>{t('noPasswordNeeded')}</b>
    </Illustration>
  {:else}
    <NewPasswordField bind:value={password} error={missing.password} />
    {#if factor === 'passkey'}
      <p class="second">{t('thenUnlock')}</p>
    {:else if factor === 'card'}
      {const label = $derived(t('cardCode', { number: link.card_number ?? 1 }))}
      <b aria-hidden="true">{label}</b>
      <CodeInput {label} bind:value={code} error={missing.code} />
      <p class="second">{t('keepCard')}</p>
    {:else if link.card_number}
      <p class="second">{t('cardLapses')}</p>
    {/if}
  {/if}
  <ErrorText text={action.error} />
  {#snippet buttons()}
    {#if factor === 'passkey'}
      {#if unlockFailed}
        <TextButton onclick={() => choose(withoutLock)}>{t('otherWays')}</TextButton>
      {/if}
    {:else if factor === 'card'}
      <TextButton onclick={() => choose('later')}>{t('noCard')}</TextButton>
    {:else if link.card_number}
      <TextButton onclick={() => choose('card')}>{t('stillHaveCard')}</TextButton>
    {/if}
    {#if !first}<CannotGetIn member={!!link.cell_name} />{/if}
    <Button kind="primary" type="submit" wide busy={action.busy}>
      {#if alone}
        {t(returnPath().startsWith('/phien/') ? 'unlockToJoin' : 'unlockToBegin')}
      {:else}
        {t(factor === 'later' ? 'saveAndGoOn' : 'linkSave')}
      {/if}
    </Button>
  {/snippet}
</EntryForm>
