<!-- The first line of the slip and of its receipt: that the vote is secret, and the time left. -->
<script lang="ts">
  import Lock from '@lucide/svelte/icons/lock';
  import type { Motion } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { t } from '$texts/vi/slip';
  import TimeLeft from '$features/session/vote/TimeLeft.svelte';

  let { live, motion }: { live: LiveSession; motion: Motion } = $props();
  const repeated = $derived(
    motion.attempt > 1 && motion.state === 'open' && !motion.box?.my_ballot,
  );
</script>

<div>
  <Chip kind="line">{#snippet icon()}<Lock size={18} />{/snippet}{t('chip')}</Chip>
  {#if motion.state === 'open'}<TimeLeft {live} {motion} over={t('timeOver')} />{/if}
</div>
{#if repeated}<p>{t('repeated')}</p>{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
  }
  p {
    font-weight: 600;
    color: var(--warn);
  }
</style>
