<!-- Hands a message to the phone's share sheet, or else to the clipboard. -->
<script lang="ts">
  import Share from '@lucide/svelte/icons/share-2';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { month } from '$texts/vi/month';

  interface Props {
    text: string;
    small?: boolean;
    kind?: 'primary' | 'second';
  }
  let { text, small = false, kind = 'second' }: Props = $props();
  const t = texts(month);
  let copied = $state(false);
  let byHand = $state(false);

  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      copied = true;
      byHand = false;
    } catch {
      byHand = true;
    }
  }

  async function share() {
    if (!navigator.share) return copy();
    // Also after the sheet was closed: a laptop's may not offer Zalo.
    await navigator.share({ text }).catch(() => (byHand = true));
  }
</script>

<Button {small} {kind} onclick={share}>
  {#snippet icon()}<Share size={20} />{/snippet}
  <span aria-live="polite">{t(copied ? 'share.copied' : 'share')}</span>
</Button>
{#if byHand}
  <Dialog title={t('share')} onclose={() => (byHand = false)}>
    <p role="status">{t('share.by_hand')}</p>
    <p class="message">{text}</p>
    <p class="meta">{t('share.line')}</p>
    {#snippet foot()}
      <Button onclick={copy}>{t('share.copy')}</Button>
      <Button kind="primary" onclick={() => (byHand = false)}>{t('share.close')}</Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  .message {
    padding: 12px 16px;
    border-radius: var(--r-control);
    background: var(--sunken);
    white-space: pre-line;
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>
