<!-- Under the player: until when this recording is kept, its hold, and its destruction. -->
<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import type { Keeping } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Trouble from '$lib/ui/Trouble.svelte';
  import { keeping } from '$texts/vi/keeping';
  import { Loading } from '../admin/loading.svelte';
  import Standing from './Standing.svelte';

  let { base }: { base: string } = $props();
  const t = texts(keeping);
  const AGAIN_MS = 3000;
  const url = $derived(`${base}/keeping`);
  const kept = $derived(new Loading<Keeping>(url));
  const stands = $derived(kept.value?.state);

  $effect(() => void kept.load());
  let awaited = false;
  $effect(() => {
    // Player and verdict on this page are of a recording that is no more.
    if (stands === 'destroyed' && awaited) location.reload();
    if (stands !== 'approved') return;
    awaited = true;
    const timer = setInterval(kept.load, AGAIN_MS);
    return () => clearInterval(timer);
  });
</script>

<!-- A session held in one room has no recording. -->
{#if kept.value?.ended_at || kept.trouble}
  <section aria-label={t('title')}>
    <h2>{t('title')}</h2>
    {#if kept.value}<Standing kept={kept.value} {url} onchanged={kept.load} />{/if}
    {#if stands === 'destroyed'}
      <Button small kind="quiet" href="{base}/export" download="">
        {#snippet icon()}<Download size={20} />{/snippet}
        {t('certificate')}
      </Button>
    {/if}
    <Trouble text={kept.trouble} />
  </section>
{/if}

<style>
  section {
    padding: 16px 20px;
  }
  h2 {
    font-size: 1.125rem;
  }
</style>
