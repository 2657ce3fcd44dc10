<!-- A member's one-time link, shown once: to be copied before it is closed. -->
<script lang="ts">
  import Copy from '@lucide/svelte/icons/copy';
  import type { Invitation } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { isGeneratedNumber } from '$lib/i18n/phone';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { approvals } from '$texts/vi/approvals';
  import { convene } from '$texts/vi/convene';

  interface Props {
    invitation: Invitation;
    /** What they sign in with. */
    phone: string;
    onclose: () => void;
  }
  let { invitation, phone, onclose }: Props = $props();
  const t = texts(convene);
  let copied = $state(false);

  async function copy() {
    await navigator.clipboard.writeText(invitation.link).then(
      () => (copied = true),
      () => (copied = false),
    );
  }
</script>

<Dialog title={t('member.invite.title', { name: invitation.member_name })} {onclose}>
  <p>
    {t('member.invite.help', {
      time: clock(invitation.expires_at),
      day: day(invitation.expires_at),
    })}
  </p>
  <!-- Whoever has no telephone must be told it together with what they sign in with. -->
  {#if isGeneratedNumber(phone)}<p><b>{t('member.phone.made', { number: phone })}</b></p>{/if}
  {#if invitation.awaits_approval}<p><b>{texts(approvals)('waits')}</b></p>{/if}
  <p class="link">{invitation.link}</p>
  <p role="status">{copied ? t('member.invite.copied') : ''}</p>
  {#snippet foot()}
    <!-- Shown once: whoever closes before copying has lost it. -->
    <Button kind={copied ? 'primary' : 'second'} onclick={onclose}>{t('done')}</Button>
    <Button kind={copied ? 'second' : 'primary'} onclick={copy}>
      {#snippet icon()}<Copy size={22} />{/snippet}
      {t('member.invite.copy')}
    </Button>
  {/snippet}
</Dialog>

<style>
  .link {
    padding: 12px 16px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
    overflow-wrap: anywhere;
  }
</style>
