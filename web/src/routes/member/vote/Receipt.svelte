<!-- A ballot's receipt: the choice, its time, and whether device, server and log have it. -->
<script lang="ts">
  import BookCheck from '@lucide/svelte/icons/book-check';
  import Check from '@lucide/svelte/icons/check';
  import Clock from '@lucide/svelte/icons/clock';
  import Server from '@lucide/svelte/icons/server';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { texts } from '$lib/i18n';
  import { clockSeconds, day } from '$lib/i18n/format';
  import { ballotCode } from '$lib/session/ballot';
  import type { Receipt } from '$lib/session/receipts';
  import Reload from '$lib/ui/Reload.svelte';
  import { vote } from '$texts/vi/vote';

  /** `note` tells of a ballot that this device did not send. */
  let { receipt, note }: { receipt: Receipt; note: string } = $props();
  const t = texts(vote);
  const kept = $derived(new Date(receipt.kept));
  const at = $derived(receipt.ack ? new Date(receipt.ack.time) : kept);
</script>

<div class="receipt">
  {#if receipt.ack}
    <span class="disc ok"><Check size={40} /></span>
  {:else if receipt.refused}
    <span class="disc warn"><TriangleAlert size={36} /></span>
  {:else}
    <span class="disc wait"><Clock size={36} /></span>
  {/if}
  <div class="words" role="status">
    <h1>
      {#if receipt.ack}{t('recorded')}{:else if receipt.refused}{t('notTaken')}{:else}{t(
          'sending',
        )}{/if}
    </h1>
    <p>{t('yourChoice')} <b>{t(receipt.choice)}</b></p>
    {#if note}<p class="second">{note}</p>{/if}
    {#if receipt.refused}
      <p class="second">{receipt.refused}</p>
      <Reload why={receipt.refused} />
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
    {#if receipt.hash}
      <div>
        <dt>{t('code')}</dt>
        <dd class="code">{ballotCode(receipt.hash)}</dd>
      </div>
    {/if}
  </dl>
  <ol>
    {#if !note}
      <li class="done">
        <Smartphone size={24} /><span>{t('onDevice')}</span>{clockSeconds(kept)}
      </li>
    {/if}
    <li class={{ done: receipt.ack }}>
      <Server size={24} />
      <span>{receipt.ack ? t('onServer') : t('onServerWait')}</span>
      {#if receipt.ack}{clockSeconds(receipt.ack.time)}{:else}<Clock size={20} />{/if}
    </li>
    <li class={{ done: receipt.ack }}>
      <BookCheck size={24} />
      <span>{receipt.ack ? t('inLog', { seq: receipt.ack.seq }) : t('inLogWait')}</span>
      {#if receipt.ack}{clockSeconds(receipt.ack.time)}{:else}<Clock size={20} />{/if}
    </li>
  </ol>
  <p class="meta">{receipt.ack ? t('later') : receipt.refused ? '' : t('sendingWhy')}</p>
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
    color: #fff;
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
  .code {
    font-size: 1.25rem;
    letter-spacing: 0.04em;
    white-space: nowrap;
  }
  ol {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 14px;
    color: var(--ink-3);
  }
  li span {
    flex: 1;
  }
  li > :global(.digits) {
    flex: none;
    font-size: 1rem;
    color: var(--ink-3);
  }
  .done {
    color: var(--ink);
  }
  .done > :global(svg) {
    color: var(--ok);
  }
</style>
