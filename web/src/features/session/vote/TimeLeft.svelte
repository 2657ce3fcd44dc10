<!-- The time left to vote, by the server's clock. -->
<script lang="ts">
  import type { Motion } from '$lib/api/types';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { texts } from '$lib/i18n';
  import { duration } from '$lib/i18n/format';
  import type { LiveSession } from '../protocol/live.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import { vote } from '$texts/vi/vote';

  /** `over` is said once the time has run out. */
  let { live, motion, over }: { live: LiveSession; motion: Motion; over: string } = $props();
  const t = texts(vote);
  const left = $derived.by(() => {
    // The subscription makes it move; the server's clock decides.
    reactiveNow();
    return Math.ceil((Date.parse(motion.closes_at ?? '') - live.now()) / 1000);
  });
</script>

{#if motion.closes_at}
  <span class="time">
    {#if left > 0}{t('timeLeft', { time: '' })}<Digits text={duration(left)} />{:else}{over}{/if}
  </span>
{/if}

<style>
  .time {
    display: flex;
    align-items: center;
    gap: 4px;
    font-weight: 600;
    font-size: 1.0625rem;
  }
</style>
