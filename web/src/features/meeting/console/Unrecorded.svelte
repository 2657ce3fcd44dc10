<!-- The notice that the recording lacks sound or pictures, with the button that supplies them. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { t } from '$texts/vi/chair';
  import { unrecorded } from './unrecorded';

  let { view, media }: { view: SessionView; media: MediaRoom } = $props();

  const lack = $derived(unrecorded(view));
  const missing = $derived(lack?.missing);
  const afterMs = $derived(lack?.afterMs);
  let lasts = $state(false);
  $effect(() => {
    lasts = false;
    if (!missing) return;
    const timer = setTimeout(() => (lasts = true), afterMs);
    return () => clearTimeout(timer);
  });

  const source = $derived(missing === 'picture' ? 'camera' : 'microphone');

  /** A device that is on and is not recorded is switched off first. */
  async function switchOn() {
    const { publisher } = media;
    const device = source;
    if (publisher.wanted[device]) await publisher.press(device, false);
    await publisher.press(device, true);
  }
</script>

{#if missing && lasts}
  <PostNotice
    priority={afterMs ? 'weak' : 'answer'}
    title={t(`unrecorded.${missing}`)}
    actions={[{ label: t(`unrecorded.${source}`), press: switchOn }]}
  />
{/if}
