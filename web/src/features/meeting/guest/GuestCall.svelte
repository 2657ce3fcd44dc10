<!-- The call during one admission of a guest. -->
<script lang="ts">
  import Hand from '@lucide/svelte/icons/hand';
  import { onMount, untrack } from 'svelte';
  import type { GuestScreen, GuestWish, MediaToken } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { MediaRoom } from '$lib/media/room.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import { guestPaper, type GuestCredentials } from '$features/documents/papers/paper';
  import Reader from '$features/documents/papers/Reader.svelte';
  import { guestPage } from '$texts/vi/guest-page';
  import { roomMedia } from '$texts/vi/room-media';
  import { mediaNotice } from '../room/media-notice';
  import OutageBanner from '../room/OutageBanner.svelte';
  import ControlButton from '../stage/ControlButton.svelte';
  import { captureControls, shareControls } from '../stage/media-controls';

  interface Props {
    credentials: GuestCredentials;
    screen: GuestScreen;
    ticket: MediaToken;
    camera: boolean;
    /** The application answers. */
    online: boolean;
    onjoin: () => void;
    onwish: (wish: GuestWish) => unknown;
  }
  let { credentials, screen, ticket, camera, online, onjoin, onwish }: Props = $props();
  const t = texts(guestPage);
  const media = new MediaRoom(() => Promise.resolve(ticket));
  const turn = $derived(screen.turn);
  const hand = $derived(turn?.hand ?? 'unavailable');
  const hasFloor = $derived(hand === 'floor');

  onMount(() => {
    void media.join({ camera, microphone: false, pictures: true });
    onjoin();
    return () => void media.leave();
  });
  $effect(() => {
    const now = turn;
    if (!now) return;
    untrack(() => {
      media.follow(now);
      media.publisher.obey(now);
    });
  });
  $effect(() => {
    if (!hasFloor) untrack(() => void media.publisher.setMicrophone(false));
  });

  const wrong = $derived(mediaNotice(media, screen.media_down));
  const others = $derived(media.seats.filter((seat) => !seat.own));
  const shown = $derived(
    media.seats.find((seat) => seat.screen) ??
      others.find((seat) => seat.person === turn?.floor?.person) ??
      others.find((seat) => seat.speaking) ??
      others.find((seat) => seat.person === screen.chair && seat.camera) ??
      others.find((seat) => seat.camera) ??
      others.find((seat) => seat.person === screen.chair),
  );
  const toggleHand = () => void onwish(hand === 'down' ? 'raise' : 'lower');
  const controls = $derived([
    ...captureControls(media),
    ...(hand === 'unavailable'
      ? []
      : [{ id: 'hand', label: t(`hand.${hand}`), icon: Hand, press: toggleHand }]),
    ...shareControls(media),
  ]);
</script>

<OutageBanner {media} {online} device="guest" />
{#if !media.cutOff}
  <p role="status">
    {#if hasFloor && media.state === 'on'}<b>{t('yourTurn')}</b>{/if}
    {t(turn ? 'recording' : 'listens')}
  </p>
{/if}
{#if wrong && !(media.cutOff && media.connection.missing === 'briefly')}
  <Banner title={wrong.title}>
    {wrong.text === texts(roomMedia)('ownSilenceWhy') ? t('ownSilenceWhy') : wrong.text}
    {#snippet action()}{#if wrong.act}<Button small onclick={wrong.press}>{wrong.act}</Button
        >{/if}{/snippet}
  </Banner>
{/if}
<div class="call on-stage" data-in-use="true">
  <div class={['stage', { small: screen.paper }]}>
    {#if shown}
      {@const name = shown.own
        ? screen.name
        : (screen.names[shown.person ?? ''] ?? t(shown.room ? 'room' : 'somebody'))}
      <Tile
        {name}
        plate={name}
        speaker
        speaking={shown.speaking}
        picture={shown.screen ?? shown.camera}
        paused={shown.paused}
        whole
      />
    {:else if !wrong}<p>{t('nobody')}</p>{/if}
  </div>
  {#if turn}
    <div class="controls">
      {#each controls as control (control.id)}<ControlButton {control} stacked />{/each}
    </div>
  {/if}
</div>
{#if hasFloor && media.state === 'on' && !media.publisher.wanted.microphone}
  <Button kind="primary" onclick={() => media.publisher.press('microphone', true)}
    >{t('unmute')}</Button
  >
{/if}
{#if screen.paper}
  {@const { name, place } = screen.paper}
  <div class="paper">
    {#key place.document}
      <Reader paper={guestPaper(credentials, place.document, screen.paper)} {place} under={2}>
        {#snippet lead()}<b>{name}</b>{/snippet}
      </Reader>
    {/key}
  </div>
{/if}

<style>
  .call {
    border-radius: var(--r-control);
    background: var(--stage);
    color: var(--on-stage);
  }
  .stage {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: min(50vh, 70vw);
  }
  .small {
    height: 10rem;
  }
  .stage p {
    place-self: center;
    padding: 16px;
  }
  .controls {
    --ink-2: var(--on-stage-2);
    --sunken: var(--stage-2);
    display: flex;
    flex-wrap: wrap;
    justify-content: space-evenly;
    padding: 4px;
  }
  .paper {
    height: max(70vh, 20rem);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
  }
</style>
