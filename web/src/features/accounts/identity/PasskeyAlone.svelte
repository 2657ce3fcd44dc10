<!-- Offers to sign in with a passkey alone, on a device that has a screen lock. -->
<script lang="ts">
  import type { Me } from '$lib/api/types';
  import { hasPlatformAuthenticator } from '$lib/browser/passkey-support';
  import { texts } from '$lib/i18n';
  import { entry } from '$texts/vi/entry';
  import PasskeyButton from './PasskeyButton.svelte';

  let { onenter }: { onenter: (me: Me) => void } = $props();
  const t = texts(entry);
  let available = $state(false);
  void hasPlatformAuthenticator().then((found) => (available = found));
</script>

{#if available}
  <div>
    <PasskeyButton alone {onenter} />
    <b>{t('orPassword')}</b>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 12px;
    margin-top: 12px;
  }
</style>
