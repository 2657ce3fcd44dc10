<!-- The picker of camera, microphone and loudspeaker, with a sound check and background blur. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { devices as catalogue } from '$texts/vi/devices';
  import BlurSwitch from './blur/BlurSwitch.svelte';
  import { blur } from './blur/choice.svelte';
  import { devices, type Kind } from './devices.svelte';
  import DeviceSelects from './DeviceSelects.svelte';
  import SoundCheck from './SoundCheck.svelte';

  interface Props {
    onchoose: (kind: Kind, id: string) => void;
    /** The page's open microphone. */
    microphone?: MediaStreamTrack | null;
    /** The page opens the microphone itself. On iOS, a second capture would silence the first. */
    opening?: boolean;
    /** The button as its place wants it. */
    button?: Snippet<[() => void]>;
    /** Given by a page that opens the dialog itself: there is then no button. */
    onclose?: () => void;
  }
  let { onchoose, microphone = null, opening = false, button, onclose }: Props = $props();
  const t = texts(catalogue);
  let choosing = $state(false);

  const close = () => ((choosing = false), onclose?.());

  $effect(() => devices.watch());

  // A muted member can try the microphone: it is opened for the meter alone, and not sent.
  let trial = $state.raw<MediaStreamTrack | null>(null);
  const tries = $derived((choosing || !!onclose) && !microphone && !opening);
  const chosen = $derived(devices.chosen('audioinput'));
  $effect(() => {
    if (!tries) return;
    const opened = navigator.mediaDevices
      ?.getUserMedia({ audio: chosen ? { deviceId: { exact: chosen } } : true })
      .then((stream) => (trial = stream.getAudioTracks()[0] ?? null))
      .catch(() => (trial = null));
    return () => void opened?.then((track) => track?.stop());
  });
</script>

{#if !onclose && (devices.several || (button && blur.wanted))}
  {const open = $derived(() => (choosing = true))}
  {#if button}{@render button(open)}{:else}
    <Button kind="quiet" small wide onclick={open}>{t('open')}</Button>
  {/if}
{/if}
{#if choosing || onclose}
  <Dialog title={t('title')} onclose={close} onsubmit={close}>
    <p>{t('why')}</p>
    <DeviceSelects {onchoose} />
    <SoundCheck track={tries ? trial : microphone} />
    <BlurSwitch />
    {#snippet foot()}<Button kind="primary" type="submit">{t('done')}</Button>{/snippet}
  </Dialog>
{/if}
