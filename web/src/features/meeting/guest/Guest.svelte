<!-- The page on which an officer attends a cell's session as a guest, on the cell's server. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { lookUp, texts } from '$lib/i18n';
  import { MediaRoom } from '$lib/media/room.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Header from '$lib/ui/Header.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { guest } from '$texts/vi/guest';
  import { untrack } from 'svelte';
  import { mediaNotice } from '../room/media-notice';
  import { guestPaper } from '$features/documents/papers/paper';
  import Reader from '$features/documents/papers/Reader.svelte';

  const t = texts(guest);
  const POLL_MS = 2000;
  const key = location.hash.slice(1);
  const action = new Action();
  const visit = resource(() => post('/api/guest', { key, wish: 'look' }));
  const screen = $derived(visit.value);
  let media = $state.raw<MediaRoom | null>(null);

  const stage = $derived(screen?.stage ?? 'unknown');

  // A guest who waits in another tab is to hear the session as soon as the chair admits them.
  visit.poll(() => stage !== 'ended' && POLL_MS, { whileHidden: true });
  const send = async (wish: 'look' | 'ask' | 'leave') =>
    (visit.value = await post('/api/guest', { key, wish }));

  $effect(() => {
    if (stage !== 'in') return;
    const room = new MediaRoom(
      async () => (await send('look')).media ?? Promise.reject(new Error(stage)),
    );
    media = room;
    untrack(() => void room.join({ camera: false, microphone: false, pictures: true }));
    return () => {
      media = null;
      void room.leave();
    };
  });

  const wrong = $derived(media && mediaNotice(media));
  const seats = $derived(media?.seats ?? []);
  const shown = $derived(
    seats.find((one) => one.screen) ??
      seats.find((one) => one.speaking) ??
      seats.find((one) => one.camera),
  );
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="page">
  <Header />
  <h1>{screen?.cell_name || t('title')}</h1>
  {#if screen?.title}<h2>{screen.item || screen.title}</h2>{/if}
  <ErrorText text={visit.error || action.error} />
  {#if !visit.error}<p role="status">{lookUp(guest, `stage.${stage}`)}</p>{/if}
  {#if wrong}
    <Banner title={wrong.title}>
      {#snippet action()}{#if wrong.act}<Button small onclick={wrong.press}>{wrong.act}</Button
          >{/if}{/snippet}
    </Banner>
  {/if}
  {#if media}
    <div class={['stage on-stage', { small: screen?.paper }]}>
      {#if shown}
        {@const name = screen?.names[shown.person ?? ''] ?? t('room')}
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
  {/if}
  {#if screen?.paper}
    {@const { name, place } = screen.paper}
    <div class="paper">
      {#key place.document}
        <Reader paper={guestPaper(key, place.document, screen.paper)} {place} under={2}>
          {#snippet lead()}<b>{name}</b>{/snippet}
        </Reader>
      {/key}
    </div>
  {/if}
  {#if stage === 'out'}
    <Button kind="primary" onclick={() => action.run(() => send('ask'))}>{t('visit')}</Button>
  {:else if stage === 'in' || stage === 'asking'}
    <Button onclick={() => action.run(() => send('leave'))}>{t('leave')}</Button>
  {/if}
</main>

<style>
  main {
    max-width: 960px;
  }
  .stage {
    display: grid;
    height: min(55vh, 70vw);
    border-radius: var(--r-control);
    background: var(--stage);
    color: var(--on-stage);
  }
  .small {
    height: 10rem;
  }
  .paper {
    height: max(70vh, 20rem);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
  }
  .stage p {
    place-self: center;
    padding: 16px;
  }
</style>
