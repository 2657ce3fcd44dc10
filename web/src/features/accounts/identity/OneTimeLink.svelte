<!-- The page of a one-time link. Opening it spends nothing, and a spent link says so at once. -->
<script lang="ts">
  import { ApiError, post } from '$lib/api/client';
  import type { LinkPreview } from '$lib/api/types';
  import { inApp } from '$lib/browser/in-app';
  import { hasPlatformAuthenticator } from '$lib/browser/passkey-support';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { Remembered } from '$lib/state/remembered.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { entry } from '$texts/vi/entry';
  import CannotGetIn from './CannotGetIn.svelte';
  import EntryForm from './EntryForm.svelte';
  import EntryPage from './EntryPage.svelte';
  import LinkForm from './LinkForm.svelte';
  import OpenInBrowser from './OpenInBrowser.svelte';
  import { returnPath } from './return-path';
  import { rememberHolder, wasSentHere } from './sent-link';

  const t = texts(entry);
  const SPENT = ['link_over', 'administrator_exists'];
  // The token comes behind the #, so that it reaches no server's log. The tab keeps it for a reload.
  const keptToken = new Remembered('link', '', 'tab');
  const token = location.hash.slice(1) || keptToken.value;
  keptToken.value = token;
  const signInPage = `/dang-nhap?ve=${encodeURIComponent(returnPath())}`;
  let leaving = $state(!!inApp(navigator.userAgent));

  $effect(() => {
    // Not inside Zalo and its kind, whose way out to a browser takes the address along.
    if (!leaving) history.replaceState(null, '', location.pathname + location.search);
  });

  async function open(): Promise<{ link: LinkPreview | null; lock: boolean }> {
    const lock = await hasPlatformAuthenticator();
    try {
      return { link: await post('/api/one-time-link/preview', { token }), lock };
    } catch (error) {
      if (error instanceof ApiError && SPENT.includes(error.code)) return { link: null, lock };
      throw error;
    }
  }

  const opened = resource(() => (leaving ? null : open()));
</script>

<svelte:window onhashchange={() => location.reload()} />

<EntryPage>
  {#if leaving}
    <OpenInBrowser onstay={() => (leaving = false)} />
  {:else}
    <Loaded of={opened}>
      {#snippet children({ link, lock })}
        {#if link}
          <LinkForm {token} {link} {lock} onover={opened.reload} />
        {:else if !self.me && wasSentHere(token)}
          <EntryForm>
            <h1>{t('linkSent')}</h1>
            <p class="second">{t('linkSentLead')}</p>
            {#snippet buttons()}
              <CannotGetIn />
              <Button kind="primary" wide href={signInPage} onclick={rememberHolder}>
                {t('toSignIn')}
              </Button>
            {/snippet}
          </EntryForm>
        {:else}
          <EntryForm>
            <h1>{t(token ? 'linkOver' : 'linkNone')}</h1>
            <p class="second">{t(token ? 'linkOverLead' : 'linkNoneLead')}</p>
            {#if token && !self.me}
              <Banner title={t('linkNeverUsed')}>{t('linkTellSender')}</Banner>
            {/if}
            {#snippet buttons()}
              <CannotGetIn />
              <Button kind="primary" wide href={self.me ? '/' : '/dang-nhap'}>
                {t(self.me ? 'toHome' : 'toSignIn')}
              </Button>
            {/snippet}
          </EntryForm>
        {/if}
      {/snippet}
    </Loaded>
  {/if}
</EntryPage>
