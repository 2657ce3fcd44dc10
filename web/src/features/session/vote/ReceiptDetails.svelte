<!-- The technical details of a receipt: the ballot's code, and where the ballot is kept. -->
<script lang="ts">
  import { clockSeconds } from '$lib/i18n/format';
  import type { Receipt } from '../protocol/receipts';
  import Technical from '$lib/ui/Technical.svelte';
  import { t } from '$texts/vi/result';
  import { ballotCode } from '$lib/i18n/written';

  /** `own`: this device sent it. */
  let { receipt, own }: { receipt: Receipt; own: boolean } = $props();
</script>

<Technical>
  {#if receipt.hash}<p>{t('code', { code: ballotCode(receipt.hash) })}</p>{/if}
  {#if own}<p>{t('onDevice', { time: clockSeconds(new Date(receipt.kept)) })}</p>{/if}
  {#if receipt.ack}<p>{t('inLog', { seq: receipt.ack.seq })}</p>
  {:else if !receipt.refused}<p>{t('inLogWait')}</p>{/if}
</Technical>
