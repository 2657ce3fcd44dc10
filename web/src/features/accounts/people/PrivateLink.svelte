<!-- Hands an invitation to the phone's share sheet, or else to the clipboard, and shows it. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Invitation } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { isGeneratedNumber, phone as spaced } from '$lib/i18n/phone';
  import Button from '$lib/ui/Button.svelte';
  import { approvals } from '$texts/vi/approvals';
  import { forRecord, privateLink } from '$texts/vi/private-link';

  let { invitation, phone }: { invitation: Invitation; phone: string } = $props();
  const t = texts(privateLink);
  const name = $derived(invitation.member_name);
  const hasPhone = $derived(!isGeneratedNumber(phone));
  const message = $derived(
    texts(forRecord)('message', { name, day: day(invitation.expires_at), link: invitation.link }),
  );
  let copied = $state(false);

  async function copy() {
    try {
      await navigator.clipboard.writeText(message);
      copied = true;
    } catch {
      copied = false;
    }
  }

  onMount(() => {
    // A laptop's share sheet seldom offers Zalo.
    const shares = 'share' in navigator && matchMedia('(pointer: coarse)').matches;
    if (shares) navigator.share({ text: message }).catch(copy);
    else void copy();
  });
</script>

<div class="private" {@attach (box) => box.scrollIntoView({ block: 'center' })}>
  <p role="status">
    <b>{hasPhone ? t('to', { name, phone: spaced(phone) }) : t('to.no_phone', { name, phone })}</b>
    {copied ? t('copied') : ''}
  </p>
  {#if invitation.awaits_approval}<p><b>{texts(approvals)('waits')}</b></p>{/if}
  <p class="link meta">{invitation.link}</p>
  <div class="acts">
    <Button small onclick={copy}>{t('copy')}</Button>
    {#if hasPhone}
      <Button small href="https://zalo.me/{phone}" target="_blank">{t('zalo')}</Button>
    {/if}
  </div>
</div>

<style>
  .private {
    display: grid;
    gap: 8px;
    padding: 12px 16px;
    border-radius: var(--r-control);
    background: var(--sunken);
  }
  .link {
    overflow-wrap: anywhere;
    user-select: all;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
