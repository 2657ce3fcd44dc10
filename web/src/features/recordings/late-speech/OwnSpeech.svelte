<!-- In the room and the consoles: that the own speech is kept, is not heard, or can be sent. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { clock } from '$lib/i18n/format';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { t } from '$texts/vi/late-speech';
  import { keptSpeech } from './kept.svelte';
  import Offer from './Offer.svelte';
  import { watchSpeaking } from './speaking.svelte';

  interface Props {
    live: LiveSession;
    media: MediaRoom;
    /** Told whether the device keeps the member's speech now. */
    onkeeping?: (keeping: boolean) => void;
  }
  let props: Props = $props();
  // Both stay the same for this component's life, and are still needed while it is destroyed.
  const { live, media } = untrack(() => ({ ...props }));
  const kept = untrack(() => keptSpeech(live.account, live.session));
  const speaker = watchSpeaking(live, media, kept);
  // Listening pauses the microphone, and switching the microphone on ends the listening.
  const listening = $derived(media.store.state.replaying);
  const listen = (on: boolean) => media.store.set('replaying', on);

  $effect(() => void props.onkeeping?.(speaker.keeping));
  $effect(() => {
    kept.inRoom = true;
    return () => (kept.inRoom = false);
  });
  // The close sets a deadline, which a waiting offer must show at once.
  const stage = $derived(live.view?.stage);
  $effect(() => {
    void stage;
    return () => kept.alert();
  });
  $effect(() => {
    if (media.cutOff) navigator.vibrate?.(400);
  });
  $effect(() => {
    const { store } = media;
    return () => store.set('replaying', false);
  });
</script>

{#if media.cutOff}
  <PostNotice
    priority="connection"
    title="{t('cutOff')} {t(speaker.keeping ? 'cutOffKept' : 'cutOffNotKept')}"
  />
{:else}
  {#if live.view?.motion?.state !== 'open'}
    {const ended = $derived(speaker.endedUnnoticed)}
    {const actions = $derived([{ label: t('read'), press: speaker.dismiss }])}
    {#if ended && !kept.offered.length}
      <PostNotice
        priority="answer"
        title={t('ended', { time: clock(ended ?? 0) })}
        text={t('endedWhy')}
        {actions}
      />
    {/if}
    {#if speaker.mustRepeat}
      <PostNotice priority="answer" title={t('notKept')} text={t('notKeptWhy')} {actions} />
    {/if}
    <Offer
      {kept}
      bind:listening={() => listening, listen}
      muted={listening && media.publisher.wanted.microphone}
    />
  {:else if kept.offered.length}
    <PostNotice priority="info" title={t('afterVote')} />
  {/if}
  {#if speaker.keeping}<PostNotice priority="receipt" title={t('keeping')} />{/if}
{/if}
