<!-- For an officer: petitions passed up to them, and what the higher committee has sent down.
     A committee with no other above or below it sees nothing here. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { exchange } from '$texts/vi/exchange';
  import { useInbox } from '../inbox/inbox.svelte';
  import Received from './Received.svelte';
  import Referrals from './Referrals.svelte';
  import WaitingFirst from './WaitingFirst.svelte';

  const t = texts(exchange);
  const known = useInbox().exchange;
</script>

<ErrorText text={known.error} />
{#if known.value}
  {const { root, referrals, received, undelivered } = $derived(known.value)}
  <WaitingFirst title={t('petitions')} all={referrals} waits={(one) => !!one.body_id}>
    {#snippet children(list)}<Referrals {list} onchange={known.reload} />{/snippet}
  </WaitingFirst>
  <WaitingFirst
    title={t('received')}
    all={received}
    waits={(one) => one.is_task || one === received[0]}
  >
    {#snippet children(list)}<Received {root} {list} onchange={known.reload} />{/snippet}
  </WaitingFirst>
  {#if undelivered.length}
    <details>
      <summary>{t('undelivered')} ({undelivered.length})</summary>
      {#each undelivered as { name, count }, i (i)}
        <p>{t('undelivered.n', { name, n: count })}</p>
      {/each}
    </details>
  {/if}
{/if}

<style>
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
