<!-- A guest's link, which the server shows only once. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { guestHosting } from '$texts/vi/guest-hosting';

  let { name, link, onclose }: { name: string; link: string; onclose: () => void } = $props();
  const t = texts(guestHosting);
  let outcome = $state('');

  async function copy() {
    try {
      await navigator.clipboard.writeText(link);
      outcome = t('copied');
    } catch {
      outcome = t('byHand');
    }
  }
</script>

<Dialog title={t('link', { name })} {onclose}>
  <code>{link}</code>
  <p role="status">{outcome} {t('linkWhy')}</p>
  {#snippet foot()}
    <Button onclick={onclose}>{t('done')}</Button>
    <Button kind="primary" onclick={copy}>{t('copy')}</Button>
  {/snippet}
</Dialog>

<style>
  code {
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>
