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
  let shown = $state<'copied' | 'by_hand' | null>(null);

  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      shown = 'copied';
    } catch {
      shown = 'by_hand';
    }
  }

  async function share() {
    if (!navigator.share) return copy();
    // Also after the sheet was closed: a laptop's may not offer Zalo.
    await navigator.share({ text }).catch(() => (shown = 'by_hand'));
  }
</script>

<Button {small} {kind} onclick={share}>
  {#snippet icon()}<Share size={20} />{/snippet}
  {t('share')}
</Button>
{#if shown}
  <Dialog title={t('share')} onclose={() => (shown = null)}>
    <p role="status">{t(`share.${shown}`)}</p>
    <p class="message">{text}</p>
    <p class="meta">{t('share.line')}</p>
    {#snippet foot()}
      {#if shown === 'by_hand'}<Button onclick={copy}>{t('share.copy')}</Button>{/if}
      <Button kind="primary" onclick={() => (shown = null)}>{t('share.close')}</Button>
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
