<!-- The speaker's small video in the strip above a sheet. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { t as lateSpeech } from '$texts/vi/late-speech';
  import { roomStage } from '$texts/vi/room-stage';
  import CaptionsAbove from '$features/recordings/transcription/CaptionsAbove.svelte';
  import { feed } from '$features/recordings/transcription/feed.svelte';
  import { layout } from '../stage/layout';

  interface Props {
    view: SessionView | null;
    media: MediaRoom | null;
    /** Says whether the room is heard. */
    hearing: Snippet;
  }
  let { view, media, hearing }: Props = $props();
  const t = texts(roomStage);
  const talker = $derived(view && media?.hears && layout(view, media.seats).large);
</script>

{#if media?.cutOff}<strong role="alert">{lateSpeech('cutOff')}</strong>
{:else if feed.followed && !view?.reminded_at}<CaptionsAbove />{:else}{@render hearing()}{/if}
{#if view?.reminded_at}
  <b role="status">{t('reminded')}</b>
{:else if talker && !feed.followed}
  <div class="mini">
    <Tile
      name={talker.person?.name ?? t('roomPlate')}
      plate=""
      picture={talker.screen ? talker.seat?.screen : talker.seat?.camera}
      paused={talker.seat?.paused}
      room={talker.room}
    />
  </div>
{/if}

<style>
  strong {
    flex: 1;
    padding: 4px 8px;
    border-radius: var(--r-small);
    background: var(--warn-tint);
    color: var(--ink);
  }
  b {
    max-width: 50%;
    color: var(--on-stage);
  }
  .mini {
    display: grid;
    width: 76px;
    height: 56px;
  }
  .mini :global(figcaption) {
    display: none;
  }
  .mini :global(.bare) {
    padding: 0;
  }
  .mini :global(.disc) {
    width: 40px;
    height: 40px;
  }
</style>
