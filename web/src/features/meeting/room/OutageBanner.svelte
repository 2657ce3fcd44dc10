<!-- For a device that keeps no speech to send later: asks speakers to wait, and then to repeat. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { texts } from '$lib/i18n';
  import { watchCutOff } from '$lib/media/cut-off.svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { outage } from '$texts/vi/outage';

  interface Props {
    media: MediaRoom;
    /** The application answers. */
    online: boolean;
    device: 'guest' | 'hall';
  }
  let { media: room, online, device }: Props = $props();
  const media = untrack(() => room); // the parent clears its own before this one is destroyed
  const t = texts(outage);
  /** Nobody sits at the hall's device to dismiss the request to repeat. */
  const HALL_REQUEST_MS = 30_000;

  let mustRepeat = $state(false);
  watchCutOff(
    media,
    () => media.publisher.mayKeepSpeech,
    (cutOff) => (mustRepeat ||= cutOff),
  );
  const asksToRepeat = $derived(
    mustRepeat && media.publisher.status('microphone') !== 'connecting' && media.hears,
  );
  const dismiss = () => (mustRepeat = false);

  $effect(() => {
    const open = online;
    untrack(() => media.connection.signalled(open));
  });
  $effect(() => {
    if (!asksToRepeat || device !== 'hall') return;
    const timer = setTimeout(dismiss, HALL_REQUEST_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if media.cutOff}
  <Banner urgent title={t(device)}>{t('wait')}</Banner>
{:else if asksToRepeat}
  <Banner urgent kind="ok" title={t('repeat')}>
    {t('repeatWhy')}
    {#snippet action()}<Button small onclick={dismiss}>{t('dismiss')}</Button>{/snippet}
  </Banner>
{/if}
