<!-- The page of a member who cannot get in: it shows a code, and waits for two leaders. -->
<script lang="ts">
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Phone from '@lucide/svelte/icons/phone';
  import { onMount } from 'svelte';
  import { post } from '$lib/api/client';
  import { go } from '$lib/browser/router.svelte';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import { Remembered } from '$lib/state/remembered.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { recovery } from '$texts/vi/recovery';
  import EntryForm from '../identity/EntryForm.svelte';
  import EntryPage from '../identity/EntryPage.svelte';
  import { remembered } from '../identity/remembered';
  import { returnPath } from '../identity/return-path';

  interface Asked {
    secret: string;
    code: string;
    expiresAt: string;
    /** The link was opened, so whoever comes back here may want a new code instead. */
    linkOpened: boolean;
  }

  const t = texts(recovery);
  const POLL_MS = 2000;
  const STALE_MS = 3600_000;
  const query = returnPath() === '/' ? '' : `?ve=${encodeURIComponent(returnPath())}`;
  // Kept on the device, because a phone may close the tab during the call.
  const asked = new Remembered<Asked | null>('recovery', null);
  const secret = $derived(asked.value?.secret);
  const progress = resource(() => (secret ? post('/api/recovery/progress', { secret }) : null), {
    clear: true,
  });
  const stage = $derived(progress.value?.state ?? 'waiting');
  progress.poll(() => stage === 'waiting' && POLL_MS);

  const token = new Remembered('link', '', 'tab').value;
  const invitation = resource(() => (token ? post('/api/one-time-link/preview', { token }) : null));
  const secretaryPhone = $derived(
    invitation.value?.secretary_phone ?? remembered()?.secretaryPhone,
  );

  const leads = !token && !!remembered()?.leads;

  const action = new Action();
  const ask = () =>
    action.run(async () => {
      const { secret, code, expires_at } = await post('/api/recovery');
      asked.value = { secret, code, expiresAt: expires_at, linkOpened: false };
    });

  function openLink() {
    const link = progress.value?.link;
    if (!link || !asked.value) return;
    asked.value = { ...asked.value, linkOpened: true };
    const { pathname, hash } = new URL(link);
    go(pathname + query + hash, { replace: true });
  }

  onMount(() => {
    if (!asked.value) void ask();
  });

  $effect(() => {
    if (!asked.value) return;
    const { linkOpened, expiresAt } = asked.value;
    if (stage === 'approved' && !linkOpened) openLink();
    // The code of an earlier mishap is not worth a screen.
    if (stage === 'ended' && (linkOpened || Date.now() - Date.parse(expiresAt) > STALE_MS)) {
      asked.forget();
      void ask();
    }
  });
</script>

<EntryPage>
  <EntryForm>
    {#if !asked.value}
      <h1>{t('wait.asking')}</h1>
    {:else if stage === 'ended'}
      <h1>{t('wait.over')}</h1>
      <p class="second" role="status">{t('wait.overNext')}</p>
    {:else if stage === 'approved'}
      <h1>{t('wait.approved')}</h1>
    {:else}
      <h1>{t(leads ? 'wait.title.leader' : 'wait.title')}</h1>
      {#if !leads}<p><b>{t('wait.leader')}</b></p>{/if}
      <p class="code">
        <strong translate="no">{asked.value.code}</strong>
        <span class="meta">
          {t('wait.until', { time: clock(progress.value?.expires_at ?? asked.value.expiresAt) })}
        </span>
      </p>
      <p>{t(leads ? 'wait.copy.leader' : 'wait.copy')}</p>
      <Banner kind="quiet" title={t('wait.waiting')}>
        {#snippet icon()}<Hourglass size={22} />{/snippet}
        {t('wait.comeBack')}
      </Banner>
    {/if}
    <ErrorText text={action.error || progress.error} />
    {#snippet buttons()}
      {#if asked.value && stage === 'waiting'}
        <p class="meta">{t('wait.onlyOwn')}</p>
        {#if leads}
          <p><b>{t('wait.noNumber.leader')}</b></p>
        {:else if secretaryPhone}
          <Button kind="primary" wide href="tel:{secretaryPhone}">
            {#snippet icon()}<Phone size={24} />{/snippet}
            {t('wait.call')}
          </Button>
        {:else}
          <p><b>{t('wait.noNumber')}</b></p>
        {/if}
      {:else if stage === 'approved'}
        <Button wide busy={action.busy} onclick={ask}>{t('wait.newCode')}</Button>
        <Button kind="primary" wide onclick={openLink}>{t('wait.goOn')}</Button>
      {:else}
        <Button kind="primary" wide busy={action.busy} onclick={ask}>{t('wait.newCode')}</Button>
      {/if}
      <Button kind="quiet" small wide href="/dang-nhap{query}">{t('wait.back')}</Button>
    {/snippet}
  </EntryForm>
</EntryPage>

<style>
  .code {
    display: flex;
    flex-direction: column;
    align-items: center;
    padding: 12px 8px;
    border: 2px solid var(--ink);
    border-radius: var(--r-card);
    background: var(--surface);
    text-align: center;
  }
  strong {
    font-size: 2.5rem;
    line-height: 1.25;
    word-spacing: 0.2em;
  }
</style>
