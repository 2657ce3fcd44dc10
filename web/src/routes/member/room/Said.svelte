<!-- The room's one banner. It comes after the buttons, as the pictures do. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { Live } from '$lib/session/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Later from '$lib/ui/Later.svelte';
  import LineBars from '$lib/ui/LineBars.svelte';
  import { room } from '$texts/vi/room';
  import { notice, type Notice } from './notice';

  interface Props {
    live: Live;
    view: SessionView;
    /** What is wrong with picture and sound, if anything. */
    media: Notice | null;
    trouble: string;
    above: Snippet;
    onresult: () => void;
  }
  let { live, view, media, trouble, above, onresult }: Props = $props();
  const t = texts(room);
  const said = $derived(notice(live, view, media, trouble));
</script>

{#if said}
  <Banner title={said.title} kind={said.quiet ? 'quiet' : 'warn'} urgent={said.urgent}>
    {#snippet icon()}
      {#if said.icon === 'warn'}<TriangleAlert size={24} />
      {:else if said.icon === 'offline'}<WifiOff size={24} />
      {:else if said.icon}<LineBars line="poor" size={24} />{/if}
    {/snippet}
    {said.text}
    {#snippet action()}
      {#if said.act === 'result'}
        <Button small onclick={onresult}>{t('seeResult')}</Button>
      {:else if said.act}
        <Button small onclick={said.press}>{said.act}</Button>
      {/if}
    {/snippet}
  </Banner>
{/if}
<Later of={() => import('../../words/ReadAlong.svelte')} given={{ live, above }} />
{#if view.motions.some((one) => one.paper)}
  <Later of={() => import('../../paper/PaperNotice.svelte')} given={{ live, view, above }} />
{/if}
