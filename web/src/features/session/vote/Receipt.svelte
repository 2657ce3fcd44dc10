<!-- A ballot's receipt: the choice, its time, and whether the log has it. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Clock from '@lucide/svelte/icons/clock';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { texts } from '$lib/i18n';
  import { clockSeconds, day } from '$lib/i18n/format';
  import { inRehearsal } from '$lib/browser/router.svelte';
  import type { Receipt } from '../protocol/receipts';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Reload from '$lib/ui/Reload.svelte';
  import { vote } from '$texts/vi/vote';

  interface Props {
    receipt: Receipt;
    /** Tells of a ballot that this device did not send. */
    note: string;
    /** The vote has ended without this ballot. */
    missed: boolean;
  }
  let { receipt, note, missed }: Props = $props();
  const t = texts(vote);
  const refused = $derived(receipt.refused || (missed && !receipt.ack ? t('unsent') : ''));
  /** Nothing of a rehearsal can be looked up afterwards. */
  const later = inRehearsal() ? '' : t('later');
  const at = $derived(new Date(receipt.ack?.time ?? receipt.kept));
</script>

<div class="receipt">
  {#if receipt.ack}
    <span class="disc ok"><Check size={40} /></span>
  {:else if refused}
    <span class="disc warn"><TriangleAlert size={36} /></span>
  {:else}
    <span class="disc wait"><Clock size={36} /></span>
  {/if}
  <div class="words" role="status" data-focus>
    <h1>
      {#if receipt.ack}{t('recorded')}{:else if refused}{t('notTaken')}{:else}{t('sending')}{/if}
    </h1>
    <p>{t('yourChoice')} <b>{t(receipt.choice)}</b></p>
    {#if note}<p class="second">{note}</p>{/if}
    {#if refused}
      <p class="second">{refused}</p>
      <Reload why={refused} />
    {/if}
  </div>
  <dl>
    <div>
      <dt>{t('matter')}</dt>
      <dd>{receipt.text}</dd>
    </div>
    <div>
      <dt>{t('at')}</dt>
      <dd>{clockSeconds(at)}, {day(at)}</dd>
    </div>
  </dl>
  <p class="meta">{receipt.ack ? later : refused ? '' : t('sendingWhy')}</p>
  <Lazy of={() => import('./ReceiptDetails.svelte')} given={{ receipt, own: !note }} />
</div>

<style>
  .receipt {
    display: flex;
    flex-direction: column;
    gap: 14px;
    min-height: 100%;
  }
  .disc {
    align-self: center;
    display: grid;
    place-items: center;
    width: 64px;
    height: 64px;
    border-radius: 50%;
    color: var(--surface);
  }
  .disc > :global(svg) {
    stroke-width: 2.5;
  }
  .ok {
    background: var(--ok);
  }
  .warn {
    background: var(--warn);
  }
  .wait {
    background: var(--sunken);
    color: var(--ink-2);
  }
  .words {
    text-align: center;
    font-size: 1.1875rem;
  }
  h1 {
    font-size: 2rem;
  }
  dl {
    padding: 4px 18px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  dl div {
    display: flex;
    justify-content: space-between;
    gap: 4px 16px;
    padding: 11px 0;
  }
  dl div + div {
    border-top: 1px solid var(--line);
  }
  dt {
    color: var(--ink-3);
  }
  dd {
    font-weight: 600;
    text-align: right;
    overflow-wrap: anywhere;
  }
  @media (max-height: 20em) {
    .disc {
      display: none;
    }
  }
</style>
