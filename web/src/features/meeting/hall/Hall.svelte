<!-- The meeting room's device: paired by a code, it gives the room's picture and sound, and shows a
     check-in code large enough to scan from the last row. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { texts } from '$lib/i18n';
  import { importMediaRoom } from '$lib/media/code.svelte';
  import DeviceChoice from '$lib/media/DeviceChoice.svelte';
  import Preview from '$lib/media/Preview.svelte';
  import type { MediaRoom, MediaParticipant } from '$lib/media/room.svelte';
  import { loadWithRetry } from '$lib/browser/lazy-load';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Header from '$lib/ui/Header.svelte';
  import OtherLanguage from '$lib/ui/OtherLanguage.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import KeepAwake from '$features/session/KeepAwake.svelte';
  import { devices } from '$texts/vi/devices';
  import { hall } from '$texts/vi/hall';
  import { mediaNotice } from '../room/media-notice';
  import OutageBanner from '../room/OutageBanner.svelte';
  import { captureControls } from '../stage/media-controls';
  import { HallDevice } from './device.svelte';
  import HallProjection from './HallProjection.svelte';
  import HallRecess from './HallRecess.svelte';

  const t = texts(hall);
  const d = texts(devices);
  const device = new HallDevice();
  let code = $state('');
  let short = $state('');
  let media = $state.raw<MediaRoom | null>(null);

  $effect(() => {
    void device.start();
    return () => device.stop();
  });

  const session = $derived(device.screen?.session ?? '');
  $effect(() => {
    if (!session) return;
    code = ''; // or the preview would open the camera after the session
    let gone = false;
    let own: MediaRoom | null = null;
    void loadWithRetry(importMediaRoom).then((module) => {
      if (gone) return;
      own = new module.MediaRoom(device.token);
      media = own;
      untrack(() => void own?.join({ camera: true, microphone: true, pictures: true }));
    });
    return () => {
      gone = true;
      media = null;
      void own?.leave();
    };
  });

  const refused = $derived(media?.state === 'refused');
  $effect(() => {
    if (refused) untrack(() => void device.start()); // the answer says why
  });

  const left = $derived(Math.max(0, Math.ceil((device.until - reactiveNow()) / 1000)));
  const wrong = $derived(media && mediaNotice(media, device.screen?.media_down));
  const far = $derived((media?.seats ?? []).filter((seat) => !seat.own));
  const shown = $derived<MediaParticipant | null>(
    far.find((seat) => seat.screen) ??
      far.find((seat) => seat.speaking) ??
      far.find((seat) => seat.camera) ??
      null,
  );

  /** In media rooms people go by pseudonyms; the server tells the paired device whose they are. */
  const nameOf = (seat: MediaParticipant) => device.screen?.names[seat.person ?? ''] ?? '';

  function pair(event: SubmitEvent) {
    event.preventDefault();
    const digits = code.replace(/\D/g, '');
    short = digits.length === 8 ? '' : t('codeMissing');
    if (!short) void device.pair(digits);
  }
  /** Only a drawing made by our server goes into the page, and only as a picture. */
  const picture = $derived(
    device.screen?.qr_svg
      ? URL.createObjectURL(new Blob([device.screen.qr_svg], { type: 'image/svg+xml' }))
      : '',
  );
  $effect(() => {
    const url = picture;
    return () => {
      if (url) URL.revokeObjectURL(url);
    };
  });
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

{#snippet face()}
  <section class="far" aria-label={t('devices')}>
    {#if shown}
      {const speaking = $derived(shown.speaking && !media?.cutOff)}
      <Tile
        name={nameOf(shown)}
        speaker
        {speaking}
        plate={speaking ? t('speaking') : nameOf(shown)}
        plateBold={speaking ? nameOf(shown) : ''}
        picture={shown.screen ?? shown.camera}
        paused={shown.paused}
        whole={!!shown.screen}
      />
    {:else}
      <p class="none">{media?.state === 'on' ? t('nobody') : t('joining')}</p>
    {/if}
  </section>
{/snippet}

{#if !device.screen}
  <main class="page">
    <Header />
    <h1>{t('title')}</h1>
    <p class="second">{t('lead')}</p>
    {#if device.pairing.error}<Banner urgent title={device.pairing.error} />{/if}
    {#if device.lost}<Banner title={t('lost')} />{/if}
    <form novalidate onsubmit={pair}>
      <Field
        label={t('code')}
        hint={t('codeHint')}
        bind:value={code}
        inputmode="numeric"
        autocomplete="off"
        error={short}
      />
      <Button kind="primary" type="submit" wide busy={device.pairing.busy}>{t('pair')}</Button>
    </form>
    {#if code}<Preview name={t('title')} />{:else}<OtherLanguage />{/if}
  </main>
{:else}
  <div class="room on-stage">
    <header>
      <div>
        <h1>{device.screen.cell_name}</h1>
        <p>{device.screen.title}</p>
      </div>
      <p class="plate">{device.screen.site || t('title')}</p>
    </header>
    {#if media}<OutageBanner {media} online={!device.lost} device="hall" />{/if}
    {#if device.lost}<Banner urgent title={t('lost')} />
    {:else if wrong}
      <Banner urgent title={wrong.title}>
        {wrong.text}
        {#snippet action()}
          {#if wrong.act}<Button small onclick={wrong.press}>{wrong.act}</Button>{/if}
        {/snippet}
      </Banner>
    {/if}
    {#if media}<HallRecess {media} />{/if}
    <KeepAwake />
    <main class={{ working: !/^(convened|waiting|open|roll_call)$/.test(device.screen.stage) }}>
      {#key session}<HallProjection screen={device.screen} {media} {face} />{/key}
      <section class="code" aria-live="off">
        {#if device.lost && !left}
          <h2>{t('noCode')}</h2>
        {:else if device.screen.code && picture}
          <h2>{t('scan')}</h2>
          <img src={picture} alt={t('scan')} />
          <p class="or">{t('orType')}</p>
          <p class="digits">
            <Digits text="{device.screen.code.slice(0, 3)} {device.screen.code.slice(3)}" />
          </p>
          <p class="or">{t('changes', { n: left })}</p>
        {:else}
          <h2>{t('waiting')}</h2>
        {/if}
      </section>
    </main>
    {#if media}
      {const room = $derived(media)}
      <footer>
        {#each captureControls(room) as control (control.id)}
          <button
            onclick={control.press}
            aria-pressed={control.pressed}
            disabled={room.store.state.barred}
          >
            <control.icon size={24} />
            {control.label} <span>{control.state}</span>
          </button>
        {/each}
        <DeviceChoice
          microphone={room.publisher.metered}
          opening={room.publisher.wanted.microphone}
          onchoose={(kind, id) => void room.publisher.use(kind, id)}
        >
          {#snippet button(open)}<button onclick={open}>{d('open')}</button>{/snippet}
        </DeviceChoice>
      </footer>
    {/if}
  </div>
{/if}

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
  .room {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    background: var(--stage);
    color: var(--on-stage);
  }
  header,
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 24px;
    padding: 14px 24px;
  }
  footer {
    justify-content: flex-start;
  }
  header p {
    font-size: 1.125rem;
    color: var(--on-stage-2);
  }
  .room > :global(.banner) {
    margin-bottom: 8px;
  }
  .room main {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(300px, 34vw);
    gap: 16px;
    padding: 0 24px;
  }
  .far {
    flex: 1;
    position: relative;
    display: grid;
    min-height: 0;
  }
  .far > :global(figure) {
    position: absolute;
    inset: 0;
  }
  .none {
    margin: auto;
    font-size: 1.25rem;
    color: var(--on-stage-2);
  }
  .code {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 6px;
    min-height: 0;
    overflow-y: auto;
    padding: 16px 24px;
    border-radius: var(--r-card);
    background: var(--surface);
    color: var(--ink);
    text-align: center;
  }
  .code h2 {
    font-size: 1.5rem;
  }
  img {
    width: min(100%, 38vh);
    aspect-ratio: 1;
  }
  .digits {
    font-size: clamp(2.5rem, min(6vw, 9vh), 6rem);
    font-weight: 700;
    line-height: 1.15;
  }
  .or {
    font-size: 1.125rem;
    color: var(--ink-2);
  }
  /* After the roll call the code is only for latecomers. */
  .room main.working {
    grid-template-columns: minmax(0, 1fr) 13rem;
  }
  .working .code {
    padding: 12px;
  }
  .working .code h2,
  .working .or {
    font-size: 1rem;
  }
  .working .digits {
    font-size: 2.25rem;
  }
  footer button {
    display: inline-flex;
    align-items: center;
    gap: 12px;
    min-height: 56px;
    padding: 8px 20px;
    border: 1.5px solid var(--stage-line);
    border-radius: var(--r-control);
    background: var(--stage-2);
    color: var(--on-stage);
    font-size: 1.125rem;
    font-weight: 600;
  }
  footer button:disabled {
    opacity: 0.5;
  }
  footer button span {
    font-weight: 400;
    color: var(--on-stage-2);
  }
  @media (min-width: 900px) {
    :global(#app:has(> .room.on-stage)) {
      height: 100dvh;
      overflow: hidden;
    }
  }
  @media (max-width: 899px) {
    .room main {
      display: flex;
      flex-direction: column;
    }
    .far {
      flex: 1;
      min-height: 240px;
    }
  }
</style>
