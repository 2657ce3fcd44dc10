<!-- The button that has the server read a paper aloud. It is absent where no voice is installed. -->
<script lang="ts">
  import Pause from '@lucide/svelte/icons/pause';
  import Volume from '@lucide/svelte/icons/volume-2';
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/read-aloud';
  import type { PaperUrl } from './paper';
  import { Playlist } from './playlist.svelte';

  interface Props {
    url: PaperUrl;
    /** The paper's text, which grows while a scan is recognised. */
    blocks: readonly unknown[];
    /** The block that is being read. Reading starts at it. */
    current?: number | null;
  }
  let { url, blocks, current = $bindable(null) }: Props = $props();

  const size = $derived(blocks.length);
  const listed = resource(() => (size ? get(`${url}/speech`) : null));
  const passages = $derived(listed.value?.blocks ?? []);
  const playlist = new Playlist(
    (passage) => `${url}/speech/${passage}`,
    () => passages.length,
  );
  const heard = $derived(playlist.at === null ? null : (passages[playlist.at] ?? null));
  const active = $derived(playlist.state === 'playing' || playlist.state === 'loading');

  $effect(() => void (current = heard));
  $effect(() => () => playlist.close());

  function press() {
    if (active) return playlist.pause();
    if (playlist.at !== null && current === heard) return playlist.start(playlist.at);
    const first = passages.findIndex((block) => block >= (current ?? 0));
    playlist.start(Math.max(0, first));
  }
</script>

{#if passages.length}
  <Button kind="primary" wide onclick={press}>
    {#snippet icon()}{#if active}<Pause size={22} />{:else}<Volume size={22} />{/if}{/snippet}
    {#if playlist.state === 'loading'}{t('waiting')}
    {:else if active}{t('pause')}
    {:else}{t(playlist.at === null ? 'listen' : 'resume')}{/if}
  </Button>
  <span hidden data-in-use={active}></span>
  <ErrorText text={playlist.error} />
{/if}
