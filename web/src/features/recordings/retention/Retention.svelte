<!-- A recording's retention under the player: its term, hold and destruction. -->
<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import { get } from '$lib/api/client';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { retention } from '$texts/vi/retention';
  import RetentionStatus from './RetentionStatus.svelte';

  let { base }: { base: SessionUrl | DossierUrl } = $props();
  const t = texts(retention);
  const AGAIN_MS = 3000;
  const url = $derived(`${base}/keeping` as const);
  const kept = resource(() => get(url));
  const stands = $derived(kept.value?.state);

  let awaited = false;
  $effect(() => {
    // Player and verdict on this page are of a recording that is no more.
    if (stands === 'destroyed' && awaited) location.reload();
    if (stands === 'approved') awaited = true;
  });
  kept.poll(() => stands === 'approved' && AGAIN_MS);
</script>

<!-- A session held in one room has no recording. -->
{#if kept.value?.ended_at || kept.error}
  <section aria-label={t('title')}>
    <h2>{t('title')}</h2>
    {#if kept.value}<RetentionStatus kept={kept.value} {url} onchanged={kept.reload} />{/if}
    {#if stands === 'destroyed'}
      <Button small kind="quiet" href="{base}/export" download="">
        {#snippet icon()}<Download size={20} />{/snippet}
        {t('certificate')}
      </Button>
    {/if}
    <ErrorText text={kept.error} />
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
