<!-- The own picture and sound before anything is sent. The devices are open while it is mounted. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import { member } from '$texts/vi/member';
  import { t as p } from '$texts/vi/call-preview';
  import BlurFailure from './blur/BlurFailure.svelte';
  import BlurSwitch from './blur/BlurSwitch.svelte';
  import { blur } from './blur/choice.svelte';
  import { DeviceCheck } from './check.svelte';
  import DeviceChoice from './DeviceChoice.svelte';
  import SoundCheck from './SoundCheck.svelte';

  interface Props {
    name: string;
    check?: DeviceCheck;
    /** Shown directly below the picture. */
    children?: Snippet;
  }
  let { name, check = new DeviceCheck(), children }: Props = $props();
  const t = texts(member);

  onMount(() => {
    void check.start();
    return () => check.stop();
  });
  $effect(() => blur.watch(check.preview));
</script>

{#if check.asking}
  <Banner kind="quiet" title={t('cameraAsk')}>{t('cameraAskWhy')}</Banner>
{:else if check.trouble}
  <Banner title={t(`${check.trouble}.title`)}>
    {check.trouble === 'missing' ? p('missing') : t(`${check.trouble}.why`)}
    {#snippet action()}<Button small onclick={() => check.start()}>{t('retry')}</Button>{/snippet}
  </Banner>
{/if}
<div class="picture">
  <Tile
    {name}
    plate={check.camera ? '' : t('cameraOff')}
    picture={check.picture}
    speaker
    mirrored
  />
</div>
{@render children?.()}
<SoundCheck track={check.microphone} />
{#if check.camera}<BlurSwitch />{/if}
<BlurFailure />
<DeviceChoice onchoose={check.choose} microphone={check.microphone} opening />

<style>
  .picture {
    display: grid;
    flex: none;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    width: min(100%, 20rem, 40vh);
    aspect-ratio: 16 / 9;
    margin-inline: auto;
  }
</style>
