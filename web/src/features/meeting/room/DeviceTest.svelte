<!-- The test of camera, microphone, speaker and connection before entering the room. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Users from '@lucide/svelte/icons/users-round';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Header from '$lib/ui/Header.svelte';
  import InApp from '$lib/ui/InApp.svelte';
  import ConnectionBars, { type Quality } from '$lib/ui/ConnectionBars.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import GuideLink from '$features/guide/GuideLink.svelte';
  import { texts } from '$lib/i18n';
  import { number } from '$lib/i18n/written';
  import { self } from '$lib/state/me.svelte';
  import BlurFailure from '$lib/media/blur/BlurFailure.svelte';
  import BlurSwitch from '$lib/media/blur/BlurSwitch.svelte';
  import { blur } from '$lib/media/blur/choice.svelte';
  import { DeviceCheck } from '$lib/media/check.svelte';
  import { mediaCode } from '$lib/media/code.svelte';
  import DeviceChoice from '$lib/media/DeviceChoice.svelte';
  import SoundCheck from '$lib/media/SoundCheck.svelte';
  import { inApp } from '$lib/browser/in-app';
  import { saveJoinOptions } from '$lib/media/join-options';
  import {
    DATA_MODES,
    hourlyCosts,
    lastMode,
    optionsOf,
    type DataMode,
  } from '$lib/media/data-mode';
  import { probe, rateProbe } from '$lib/media/probe';
  import { testDevice, type Outcome } from '$lib/media/test-outcome';
  import { get, post } from '$lib/api/client';
  import { t as tested } from '$texts/vi/device-test';
  import { go, router } from '$lib/browser/router.svelte';
  import { acquireSession } from '$features/session/protocol/connections.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import { dataMode } from '$texts/vi/data-mode';
  import { member } from '$texts/vi/member';
  import { roomNotice } from '$texts/vi/room-notice';
  import { hour } from '$features/session/hour';
  import { loadSoundAhead, loadStageAhead } from './ahead';
  import { until } from './until';
  import { ONE_ROOM } from '$features/session/sessions';

  let { id }: { id: string } = $props();
  const t = texts(member);
  const m = texts(dataMode);
  const check = new DeviceCheck();
  let live = $state.raw<LiveSession>();
  const polled = resource(() => (untrack(() => live) ? null : get(`/api/sessions/${id}/view`)));
  polled.poll(10_000);
  const view = $derived(live?.view ?? polled.value);
  const checkedIn = $derived(view?.people.find(({ id }) => id === view.me)?.checked_in);
  const inside = inApp(navigator.userAgent);
  let line = $state<Quality>('none');
  let outcome = $state<Outcome | 'running' | 'untried'>('running');
  const failed = $derived(/^(untried|no_engine|no_sound|no_picture)$/.test(outcome));
  const usual = lastMode.value;

  $effect(() => {
    if (untrack(() => router.search.includes(ONE_ROOM))) return;
    untrack(() => void check.start()); // another device chosen is no reason to begin anew
    const left = new AbortController();
    void prepareRoom(left.signal);
    return () => {
      left.abort();
      check.stop();
    };
  });

  /** One after the other, because a download would spoil the measurement. */
  async function prepareRoom(left: AbortSignal) {
    await loadSoundAhead();
    line = await probe(left).then(rateProbe, () => 'poor' as const);
    if (!left.aborted) await loadStageAhead();
  }

  $effect(() => {
    outcome = 'running';
    if (line === 'none' || !check.outgoing) return;
    const abort = new AbortController();
    testDevice(id, check.outgoing, line === 'poor', abort.signal).then(
      (found) => {
        if (abort.signal.aborted) return;
        outcome = found;
        post(`/api/sessions/${id}/device-test/result`, { outcome }).catch(() => {});
      },
      () => abort.signal.aborted || (outcome = 'untried'),
    );
    return () => abort.abort();
  });
  // A connected member who has checked in counts as present, but hears nothing on this page.
  const connects = $derived(view ? !checkedIn : !!polled.error && !polled.outage);
  $effect(() => {
    if (!connects) return;
    const connection = untrack(() => acquireSession(id, self.me?.account_id ?? ''));
    live = connection.live;
    return connection.leave;
  });
  $effect(() => blur.watch(check.preview));

  const oneRoom = $derived(view?.mode === 'in_room');
  const here = $derived(view?.people.filter((person) => person.connected).length ?? 0);
  const left = $derived(view ? until(view.starts_at, reactiveNow()) : null);
  const costs = $derived(hourlyCosts(self.installation?.compact_audio, line === 'good'));
  const cost = $derived(number(costs.full));

  /** Who presides has the work at the console, and is heard from the first word. */
  const chairs = $derived(!!view?.me && view.me === view.chair);

  // In one room there is no camera and no connection to look at.
  $effect(() => {
    if (oneRoom) untrack(() => join('listenOnly'));
  });

  function join(mode: DataMode) {
    const { pictures, speaker } = optionsOf(mode);
    if (!oneRoom) lastMode.value = mode;
    saveJoinOptions(id, {
      pictures,
      speaker,
      ...(oneRoom && { here: true }),
      camera: pictures && check.camera && blur.state !== 'failed',
      microphone: chairs && mode !== 'listenOnly' && !!check.microphone,
    });
    check.stop();
    go(`/phien/${id}/${chairs ? 'chu-tri' : 'phong'}`, { replace: true });
  }
</script>

{#if inside}
  <InApp />
{:else if check.asking}
  <Banner kind="quiet" title={t('cameraAsk')}>{t('cameraAskWhy')}</Banner>
{:else if check.trouble}
  <Banner title={t(`${check.trouble}.title`)}>
    {#snippet icon()}<TriangleAlert size={22} />{/snippet}
    {t(`${check.trouble}.why`)}
    {#snippet action()}<Button small onclick={() => check.start()}>{t('retry')}</Button>{/snippet}
  </Banner>
{/if}
{#if live?.refused}
  <Lazy
    of={() => import('./Removed.svelte')}
    given={{ session: live.session, why: live.refused }}
  />
{:else}
  <main class="page">
    <Header back="/phien/{id}">
      {#snippet end()}
        {#if view}
          <Chip>
            {#snippet icon()}<Users size={20} />{/snippet}
            {t('herePeople', { count: here })}
          </Chip>
        {/if}
      {/snippet}
    </Header>
    <div class="title">
      <h1>{view?.title ?? t('checkTitle')}</h1>
      {#if view}
        <p class="second">
          {#if view.opened_at}
            <b>{t('since', { time: hour(view.opened_at) })}</b>
          {:else}
            {t('startsAt')} <b>{hour(view.starts_at)}</b>,
            {#if left}{t('startsIn', { time: left })}{:else}{t('started')}{/if}
          {/if}
        </p>
      {/if}
    </div>
    <div class="picture">
      <Tile
        name={self.me?.name ?? ''}
        plate={check.camera ? '' : t('cameraOff')}
        picture={check.picture}
        speaker
        mirrored
      />
      {#if check.camera}<div class="blur on-stage"><BlurSwitch /></div>{/if}
    </div>
    <BlurFailure />
    {#if view && view.kind !== 'rehearsal' && !checkedIn}
      <Lazy
        of={() => import('$features/notebook/privacy/NewNotice.svelte')}
        given={{ joining: true }}
      />
    {/if}
    <SoundCheck track={check.microphone}>
      <li>
        {#if outcome.startsWith('no_')}<TriangleAlert size={24} />{:else}<ConnectionBars
            {line}
            size={24}
          />{/if}
        <div role="status">
          {#if mediaCode.percent === null}
            <b>{tested(outcome)}</b>
            <span>
              {#if line === 'fair' || (line === 'poor' && outcome !== 'slow')}{tested(line)}{/if}
              {tested(`${outcome}.next`, { mb: cost })}
            </span>
          {:else}
            <b>{texts(roomNotice)('loadingSound', { percent: mediaCode.percent })}</b>
            <span>{tested('untried.next')}</span>
          {/if}
        </div>
        {#if failed}<Button kind="quiet" small onclick={() => check.start()}>
            {t('retry')}
          </Button>{/if}
      </li>
    </SoundCheck>
    <DeviceChoice onchoose={check.choose} microphone={check.microphone} opening />
    <GuideLink to="su-co#khong-co-tieng-hoac-hinh" />
  </main>
  <div class="foot">
    <div>
      <Button kind="primary" wide onclick={() => join(usual)}>
        <span class="two">
          {t('ready')}
          {#if usual !== 'full'}<span>{m('asBefore', { mode: m(usual) })}</span>{/if}
        </span>
      </Button>
      <div class="saving">
        {#each DATA_MODES.filter((mode) => mode !== usual).reverse() as mode (mode)}
          <Button kind="quiet" wide onclick={() => join(mode)}>
            <span class="two"><b>{m(mode)}</b><span>{m('hourly', { mb: costs[mode] })}</span></span>
          </Button>
        {/each}
      </div>
      <p>{m('votes')}</p>
    </div>
  </div>
{/if}

<style>
  .page {
    padding-top: 8px;
    gap: 12px;
  }
  .picture {
    position: relative;
    display: grid;
    /* What the connection allows and costs stands below it and must be seen too. */
    height: max(20vh, 6rem);
    width: min(100%, max(48vh, 14rem)); /* any wider would crop the face */
    align-self: center;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .picture > :global(.tile) {
    border-radius: var(--r-card);
  }
  /* On the picture, so that the connection's line below stays in sight. */
  .blur {
    --ink: var(--on-stage);
    --ink-3: var(--on-stage-2);
    position: absolute;
    inset: auto 0 0;
    padding: 0 12px;
    border-radius: 0 0 var(--r-card) var(--r-card);
    background: var(--veil);
    color: var(--on-stage);
    line-height: 1.2;
  }
  .foot {
    position: sticky;
    bottom: 0;
    background: var(--surface);
    border-top: 1px solid var(--line);
  }
  .foot > div {
    display: flex;
    flex-direction: column;
    gap: 10px;
    max-width: 560px;
    margin: 0 auto;
    padding: 12px var(--side) calc(12px + var(--safe-bottom));
  }
  /* With large letters the whole foot would hide what is checked: only its red button stays. */
  @media (max-height: 34em) {
    .foot,
    .foot > div {
      display: contents;
    }
    .foot > div > :global(*) {
      width: calc(min(100%, 560px) - 2 * var(--side));
      margin: 0 auto 10px;
    }
    .foot > div > :global(.primary) {
      position: sticky;
      bottom: calc(8px + var(--safe-bottom));
    }
  }
  .saving {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
    gap: 10px;
  }
  .saving > :global(.button) {
    padding-inline: 4px;
  }
  .foot p {
    margin-block: -4px;
    text-align: center;
    font-size: 1rem;
    color: var(--ink-2);
  }
  .two {
    display: flex;
    flex-direction: column;
    line-height: 1.35;
  }
  .two span {
    font-size: 1rem;
    font-weight: 400;
  }
  .saving .two span {
    color: var(--ink-2);
  }
</style>
