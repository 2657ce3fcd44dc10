<!-- The second person's buttons for one recovery. -->
<script lang="ts">
  import type { Recovery } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { recovery } from '$texts/vi/recovery';

  interface Props {
    request: Recovery;
    busy: boolean;
    onanswer: (approve: boolean) => void;
  }
  let { request, busy, onanswer }: Props = $props();
  const t = texts(recovery);

  // A request can appear under a finger that was aimed at something else.
  const SETTLE_MS = 1000;
  const id = $derived(request.id);
  let settledId = $state('');
  const waits = $derived(busy || settledId !== id);
  $effect(() => {
    const shownId = id;
    const timer = setTimeout(() => (settledId = shownId), SETTLE_MS);
    return () => clearTimeout(timer);
  });
</script>

<div class="answers">
  <div class="others">
    {#if request.member.phone}
      <Button small kind="quiet" href="tel:{request.member.phone}">{t('callAgain')}</Button>
    {/if}
    <Button small kind="quiet" busy={waits} onclick={() => onanswer(false)}>{t('refuse')}</Button>
  </div>
  <Button kind="primary" wide busy={waits} onclick={() => onanswer(true)}>{t('approve')}</Button>
</div>

<style>
  .answers {
    display: flex;
    flex-direction: column;
    gap: 8px;
    width: 100%;
  }
  .others {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .others > :global(.button) {
    flex: 1 1 auto;
  }
</style>
