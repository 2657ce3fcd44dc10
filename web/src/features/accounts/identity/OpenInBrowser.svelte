<!-- All that an entry page shows inside Zalo and its kind, where passkeys and cameras fail. -->
<script lang="ts">
  import ExternalLink from '@lucide/svelte/icons/external-link';
  import { chromeIntent, inApp, safariAddress } from '$lib/browser/in-app';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { entry } from '$texts/vi/entry';
  import { inAppTexts } from '$texts/vi/in-app';
  import EntryForm from './EntryForm.svelte';
  import Illustration from './Illustration.svelte';
  import TextButton from './TextButton.svelte';

  let { onstay }: { onstay: () => void } = $props();
  const e = texts(entry);
  const t = texts(inAppTexts);
  const inside = inApp(navigator.userAgent);
  const ios = inside?.system === 'ios';
  const address = ios ? safariAddress(location.href) : chromeIntent(location.href);
  // An app may block the address, and a phone may have no other browser.
  let tried = $state(inside?.system === 'other');
</script>

<EntryForm>
  <h1>{e('leaveTitle', { browser: ios ? 'Safari' : 'Chrome' })}</h1>
  <Illustration icon={ExternalLink}>{e('leaveWhy', { app: inside?.app ?? '' })}</Illustration>
  {#snippet buttons()}
    <p class="second">{e('leaveByMenu')}</p>
    {#if tried}
      <p class="second">{e('leaveByHand')} <b>{location.href}</b></p>
      <TextButton onclick={onstay}>{e('stayHere')}</TextButton>
    {/if}
    <Button kind="primary" wide href={address} onclick={() => (tried = true)}>
      {t(ios ? 'ios' : 'android')}
    </Button>
  {/snippet}
</EntryForm>

<style>
  b {
    display: block;
    overflow-wrap: anywhere;
    user-select: all;
    -webkit-user-select: all;
  }
</style>
