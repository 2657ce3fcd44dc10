<!-- The room's one banner. Its code is loaded after that of the buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import type { SessionView } from '$lib/api/types';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import KeepAwake from '$features/session/KeepAwake.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import ConnectionBars from '$lib/ui/ConnectionBars.svelte';
  import { notice, type Notice } from './notice';

  interface Props {
    live: LiveSession;
    view: SessionView;
    /** What is wrong with picture and sound, if anything. */
    media: Notice | null;
    trouble: string;
    above: Snippet;
    room: MediaRoom | null;
    onfactor: (then: () => void) => void;
  }
  let { live, view, media, trouble, above, room, onfactor }: Props = $props();
  const said = $derived(notice(live, view, media, trouble));
</script>

<KeepAwake />
{#if said && !(room?.cutOff && said.icon === 'offline')}
  <Banner title={said.title} kind={said.quiet ? 'quiet' : 'warn'} urgent={said.urgent}>
    {#snippet icon()}
      {#if said.icon === 'warn'}<TriangleAlert size={24} />
      {:else if said.icon === 'offline'}<WifiOff size={24} />
      {:else if said.icon}<ConnectionBars line="poor" size={24} />{/if}
    {/snippet}
    {said.text}
    {#snippet action()}
      {#if said.act}
        <Button small onclick={said.press}>{said.act}</Button>
      {/if}
    {/snippet}
  </Banner>
{/if}
{#if room}
  <Lazy
    of={() => import('$features/recordings/late-speech/OwnSpeech.svelte')}
    given={{ live, media: room }}
  />
{/if}
<Lazy
  of={() => import('$features/recordings/transcription/ReadAlong.svelte')}
  given={{ live, above }}
/>
{#if view.motions.some((one) => one.paper)}
  <Lazy of={() => import('./PaperNotice.svelte')} given={{ live, view, above }} />
{/if}
{#if view.motions.some((one) => one.box)}
  <Lazy
    of={() => import('$features/secret_ballots/Secret.svelte')}
    given={{ live, media: room, above, onfactor }}
  />
{/if}
