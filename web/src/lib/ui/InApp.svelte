<!-- Tells how to leave an in-app browser, where cameras and passkeys often fail. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { texts } from '$lib/i18n';
  import { chromeIntent, inApp, safariAddress } from '$lib/browser/in-app';
  import { inAppTexts } from '$texts/vi/in-app';
  import Banner from './Banner.svelte';
  import Button from './Button.svelte';

  /** Why this page needs a real browser, if not for the camera. */
  let { why }: { why?: (browser: string) => string } = $props();
  const inside = inApp(navigator.userAgent);
  const t = texts(inAppTexts);
  const browser = inside?.system === 'ios' ? t('ios') : t('android');
  let copied = $state<'not yet' | 'yes' | 'by hand'>('not yet');

  async function copy() {
    try {
      await navigator.clipboard.writeText(location.href);
      copied = 'yes';
    } catch {
      copied = 'by hand'; // refused, or this browser has no clipboard at all
    }
  }
</script>

{#if inside}
  <Banner title={t('title', { app: inside.app })}>
    {#snippet icon()}<TriangleAlert size={22} />{/snippet}
    {why ? why(browser) : t('why', { browser })}
    {#if copied === 'by hand'}
      <span class="hand">{t('byHand')} <b>{location.href}</b></span>
    {/if}
    {#snippet action()}
      {#if inside.system === 'android'}
        <Button small href={chromeIntent(location.href)}>{browser}</Button>
      {:else if inside.system === 'ios'}
        <Button small href={safariAddress(location.href)}>{browser}</Button>
      {/if}
      <!-- An app may block those links, and a phone may have no Chrome. -->
      {#if copied !== 'by hand'}
        <Button small onclick={copy}>{copied === 'yes' ? t('copied') : t('copy')}</Button>
      {/if}
    {/snippet}
  </Banner>
{/if}

<style>
  .hand {
    display: block;
    padding-top: 8px;
  }
  .hand b {
    display: block;
    overflow-wrap: anywhere;
    user-select: all;
    -webkit-user-select: all;
  }
</style>
