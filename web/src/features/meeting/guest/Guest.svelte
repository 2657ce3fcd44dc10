<!-- A guest's page on the cell's server: the preview, the waiting room, then the call. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { GuestWish } from '$lib/api/types';
  import { keepFocus } from '$lib/browser/focus';
  import { inApp } from '$lib/browser/in-app';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { blur } from '$lib/media/blur/choice.svelte';
  import { DeviceCheck } from '$lib/media/check.svelte';
  import Preview from '$lib/media/Preview.svelte';
  import { Action } from '$lib/state/action.svelte';
  import { Remembered } from '$lib/state/remembered.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import InApp from '$lib/ui/InApp.svelte';
  import { guestPage } from '$texts/vi/guest-page';
  import GuestNotice from '$features/notebook/privacy/GuestNotice.svelte';
  import GuestCall from './GuestCall.svelte';

  const t = texts(guestPage);
  const POLL_MS = 2000;
  const browser = new Remembered<string>('guest-browser', '');
  browser.value ||= crypto.randomUUID();
  const credentials = { key: location.hash.slice(1), browser: browser.value };
  const action = new Action();
  const check = new DeviceCheck();
  /** The guest has seen the notice and the preview, and wants to come in. */
  let ready = $state(false);
  /** Holds for one admission: a later one may come while the guest is doing something else. */
  let camera = $state(false);
  const visit = resource(() =>
    post('/api/guest', { ...credentials, wish: ready ? 'look' : 'preview' }),
  );
  const screen = $derived(visit.value);
  const stage = $derived(screen?.stage ?? 'unknown');
  const invited = $derived(['early', 'out', 'asking', 'in'].includes(stage));
  const previewing = $derived(invited && !ready && screen?.closed !== 'over');
  const error = $derived(
    visit.code === 'network' ? t('reconnecting') : visit.error || action.error,
  );

  $effect(keepFocus);

  // A guest who waits in another tab is to hear the session as soon as the chair admits them.
  visit.poll(() => stage !== 'ended' && POLL_MS, { whileHidden: true });
  const send = (wish: GuestWish) =>
    action.run(async () => (visit.value = await post('/api/guest', { ...credentials, wish })));

  async function enter(seen: boolean) {
    camera = seen && check.camera && blur.state !== 'failed';
    ready = await send('ask');
  }
</script>

<svelte:head><title>{t('title')}</title></svelte:head>
<svelte:window onhashchange={() => location.reload()} />

{#if inApp(navigator.userAgent)}<InApp />{/if}
{#if screen?.media && stage === 'in' && ready}
  {#key screen.media.token}
    <GuestCall
      {credentials}
      {screen}
      ticket={screen.media}
      {camera}
      {error}
      online={!visit.outage}
      onjoin={() => (camera = false)}
      onwish={send}
    />
  {/key}
{:else}
  <main class="page">
    <h1>{screen?.cell_name || t('title')}</h1>
    {#if screen?.title}<h2>{screen.item || screen.title}</h2>{/if}
    <ErrorText text={error} />
    {#if screen}
      {#if stage === 'early'}
        {const at = $derived(screen.starts_at ?? '')}
        <p role="status">
          {t('stage.early', { time: clock(at), day: day(at) })}
          {#if ready}<b>{t('askedEarly')}</b>{/if}
        </p>
      {:else if stage === 'asking' && !previewing && screen.closed}
        <p role="status">{t(`closed.${screen.closed}`)}</p>
      {:else if stage === 'in' && !ready}
        <p role="status">{t('disconnected')}</p>
      {:else if stage !== 'in' && !previewing}
        <p role="status">{t(`stage.${stage}`)}</p>
      {/if}
      {#if previewing}
        <p><b>{screen.name}.</b> {t(screen.speaks ? 'recorded' : 'listens')}</p>
        {#if screen.speaks}
          <Preview name={screen.name} {check}><GuestNotice key={credentials.key} /></Preview>
        {:else}
          <GuestNotice key={credentials.key} />
        {/if}
        <div class="entry">
          <Button kind="primary" onclick={() => enter(screen.speaks)}>{t('enter')}</Button>
          {#if screen.speaks}<Button kind="quiet" onclick={() => enter(false)}>
              {t('enterUnseen')}
            </Button>{/if}
        </div>
      {:else if stage === 'out'}
        <Button kind="primary" onclick={() => enter(false)}>{t('enter')}</Button>
      {:else if stage === 'asking' || stage === 'in'}
        <Button kind="quiet" onclick={() => send('leave')}>{t('leave')}</Button>
      {/if}
    {/if}
  </main>
{/if}

<style>
  main {
    max-width: 960px;
    padding-top: 16px;
  }
  /* Both choices stay in sight while the preview scrolls. */
  .entry {
    position: sticky;
    bottom: 0;
    z-index: 2;
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(140px, 1fr));
    gap: 8px;
    padding-block: 8px calc(8px + var(--safe-bottom));
    background: var(--paper);
  }
  .entry > :global(.button) {
    padding-inline: 4px;
    line-height: 1.2;
  }
</style>
