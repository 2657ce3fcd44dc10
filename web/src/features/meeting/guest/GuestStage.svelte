<!-- What a guest sees of the session: the speaker, beside a shared screen or the shown paper. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { GuestScreen } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import { guestPaper, type GuestCredentials } from '$features/documents/papers/paper';
  import Reader from '$features/documents/papers/Reader.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import { nameOf, shownSpeaker } from './speaker';

  interface Props {
    credentials: GuestCredentials;
    screen: GuestScreen;
    seats: readonly MediaParticipant[];
    /** The guest's own picture, where there is room for it beside the others. */
    selfView?: Snippet;
  }
  let { credentials, screen, seats, selfView }: Props = $props();
  const t = texts(roomStage);
  const sharer = $derived(seats.find((seat) => seat.screen));
  const paper = $derived(sharer ? null : screen.paper);
  const speaker = $derived(shownSpeaker(screen, seats));
</script>

<section
  class={{ beside: selfView, 'with-content': sharer || paper, 'with-paper': paper }}
  aria-label={t('title')}
  data-in-use="true"
>
  {#if sharer}
    {const name = $derived(nameOf(screen, sharer))}
    <div class="large">
      <Tile
        {name}
        plate={t('sharing')}
        plateBold={name}
        picture={sharer.screen}
        paused={sharer.paused}
        speaker
        whole
      />
    </div>
  {:else if paper}
    <div class="large paper">
      {#key paper.place.document}
        <Reader
          paper={guestPaper(credentials, paper.place.document, paper)}
          place={paper.place}
          under={2}
        >
          {#snippet lead()}<b>{paper.name}</b>{/snippet}
        </Reader>
      {/key}
    </div>
  {/if}
  <div class={{ large: !sharer && !paper }}>
    <Tile
      name={speaker.name}
      plate={speaker.reason}
      plateBold={speaker.role ? `${speaker.name}, ${speaker.role}` : speaker.name}
      picture={speaker.seat?.camera}
      paused={speaker.seat?.paused}
      own={speaker.seat?.own}
      room={speaker.seat?.room}
      speaking={!!speaker.reason}
      speaker={!paper}
    />
  </div>
  {#if selfView}<div>{@render selfView()}</div>{/if}
</section>

<style>
  section {
    flex: 1 0 12rem;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 8px;
    padding: 0 14px 10px;
    contain: size;
    background: var(--paper);
  }
  .with-content {
    grid-template-rows: repeat(2, minmax(0, 1fr));
  }
  .with-paper {
    grid-template-rows: minmax(0, 3fr) minmax(0, 1fr);
  }
  .beside {
    grid-template: repeat(2, minmax(0, 1fr)) / minmax(0, 3fr) minmax(0, 1fr);
  }
  .beside .large {
    grid-row: 1 / 3;
  }
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .paper {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-tile);
  }
  /* On a phone the paper's name would push the reader's buttons into a second row. */
  @media (max-width: 40em) {
    b {
      display: none;
    }
  }
</style>
