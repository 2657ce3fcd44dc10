<!-- The code that a member scans from the officer's screen. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import type { EnrolmentCards } from './enrolments';

  let { card, onclose }: { card: EnrolmentCards['cards'][number]; onclose: () => void } = $props();
  const t = texts(enrolOfficer);
</script>

<Dialog title={t('of', { name: card.member_name })} {onclose}>
  <p>{t('scan', { time: clock(card.expires_at) })}</p>
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- the server draws it from its own link -->
  <div class="qr" role="img" aria-label={t('qr')}>{@html card.qr_svg}</div>
  <p class="code">{card.link.split('#')[0]}<br /><b>{card.code}</b></p>
  {#snippet foot()}<Button kind="quiet" onclick={onclose}>{t('close')}</Button>{/snippet}
</Dialog>

<style>
  .qr {
    width: min(280px, 100%);
    margin: 0 auto;
    background: var(--page);
  }
  .qr :global(svg) {
    display: block;
  }
  .code {
    text-align: center;
    overflow-wrap: anywhere;
  }
</style>
