<!-- Tells the room that a recess has switched it off, and afterwards asks it to switch on again. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { hall } from '$texts/vi/hall';

  let { media }: { media: MediaRoom } = $props();
  const t = texts(hall);
  const barred = $derived(media.store.state.barred);
  let asks = $state(false);

  $effect(() => {
    if (barred) asks = true;
    else if (media.publisher.wanted.microphone) asks = false;
  });

  function switchOn() {
    void media.publisher.setMicrophone(true);
    void media.publisher.setCamera(true);
  }
</script>

{#if barred}
  <Banner kind="quiet" title={t('recess')}>{t('recessWhy')}</Banner>
{:else if asks}
  <Banner urgent title={t('resumed')}>
    {t('resumedWhy')}
    {#snippet action()}<Button kind="primary" onclick={switchOn}>{t('switchOn')}</Button>{/snippet}
  </Banner>
{/if}
