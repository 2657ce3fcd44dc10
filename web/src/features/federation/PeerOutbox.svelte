<!-- The outbox to one peer: whether the peer is unreachable, and which messages wait and why. -->
<script lang="ts">
  import type { Peer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { admin } from '$texts/vi/admin';

  const { peer }: { peer: Peer } = $props();
  const t = texts(admin);
  const waiting = $derived(peer.outbox ?? []);
  const moment = (when: string) => `${clock(when)} ${day(when)}`;
</script>

{#if peer.unreachable_since}
  <b class="warn">{t('peers.unreachable', { since: moment(peer.unreachable_since) })}</b>
{/if}
{#if waiting.length}
  <details open={waiting.some((one) => one.fault)}>
    <summary>{t('peers.outbox', { n: waiting.length })}</summary>
    {#each waiting as one (one.id)}
      <p>
        <b class={{ warn: one.fault }}>{one.name}{one.session && `: ${one.session}`}</b>
        <span class="meta">
          {one.why}
          {t('peers.outbox.next', { at: moment(one.next_try_at) })}
        </span>
      </p>
    {/each}
  </details>
{/if}

<style>
  summary {
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
  p {
    display: grid;
    padding-bottom: 8px;
    overflow-wrap: anywhere;
  }
  .warn {
    color: var(--warn);
  }
</style>
