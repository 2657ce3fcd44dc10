<!-- The notice that the recording lacks sound or pictures, with the button that supplies them. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import NoticeLine from '$features/session/NoticeLine.svelte';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { t } from '$texts/vi/chair';
  import { unrecorded } from './unrecorded';

  interface Props {
    view: SessionView;
    media: MediaRoom;
    source: 'microphone' | 'camera';
  }
  let { view, media, source }: Props = $props();

  const lack = $derived(unrecorded(view, source));
  const missing = $derived(lack?.missing);
  const afterMs = $derived(lack?.afterMs);
  let lasts = $state(false);
  $effect(() => {
    lasts = false;
    if (!missing) return;
    const timer = setTimeout(() => (lasts = true), afterMs);
    return () => clearTimeout(timer);
  });

  /** A device that is on and is not recorded is switched off first. */
  async function switchOn() {
    const { publisher } = media;
    if (publisher.wanted[source]) await publisher.press(source, false);
    await publisher.press(source, true);
  }
</script>

{#if missing && lasts}
  {const notice = $derived({
    priority: afterMs ? ('weak' as const) : ('answer' as const),
    title: t(`unrecorded.${missing}`),
    actions: [{ label: t(`unrecorded.${source}`), press: switchOn }],
  })}
  {#if lack?.pinned}<NoticeLine {notice} folded />{:else}<PostNotice {...notice} />{/if}
{/if}
