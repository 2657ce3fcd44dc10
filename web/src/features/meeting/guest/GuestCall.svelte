<!-- The call during one admission of a guest, in the frame and with the controls of a member. -->
<script lang="ts">
  import LogOut from '@lucide/svelte/icons/log-out';
  import Settings from '@lucide/svelte/icons/settings-2';
  import { onMount, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { GuestScreen, GuestWish, MediaToken } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import BlurFailure from '$lib/media/blur/BlurFailure.svelte';
  import DeviceChoice from '$lib/media/DeviceChoice.svelte';
  import { MediaRoom } from '$lib/media/room.svelte';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import Tile from '$lib/ui/Tile.svelte';
  import type { GuestCredentials } from '$features/documents/papers/paper';
  import KeepAwake from '$features/session/KeepAwake.svelte';
  import NoticeSlot from '$features/session/NoticeSlot.svelte';
  import type { MaybeNotice } from '$features/session/notices';
  import { guestPage } from '$texts/vi/guest-page';
  import { roomMedia } from '$texts/vi/room-media';
  import { roomStage } from '$texts/vi/room-stage';
  import RecessScreen from '../recess/RecessScreen.svelte';
  import FinishDialog from '../room/FinishDialog.svelte';
  import FootLine from '../room/FootLine.svelte';
  import { floorStep, type FootStep } from '../room/foot-step';
  import { handControl } from '../room/hand';
  import { mediaNotice } from '../room/media-notice';
  import { fromMedia } from '../room/notice';
  import OutageBanner from '../room/OutageBanner.svelte';
  import RoomFrame from '../room/RoomFrame.svelte';
  import type { Control } from '../stage/controls';
  import Controls from '../stage/Controls.svelte';
  import { fullScreenControl } from '../stage/full-screen.svelte';
  import HeaderPicture from '../stage/HeaderPicture.svelte';
  import { captureControls, shareControls } from '../stage/media-controls';
  import Shortcuts from '../stage/Shortcuts.svelte';
  import GuestStage from './GuestStage.svelte';

  interface Props {
    credentials: GuestCredentials;
    screen: GuestScreen;
    ticket: MediaToken;
    camera: boolean;
    /** The application answers. */
    online: boolean;
    /** Why the last request failed, if it did. */
    error: string;
    onjoin: () => void;
    onwish: (wish: GuestWish) => unknown;
  }
  let { credentials, screen, ticket, camera, online, error, onjoin, onwish }: Props = $props();
  const t = texts(guestPage);
  const stageText = texts(roomStage);
  const media = new MediaRoom(() => Promise.resolve(ticket));
  const wide = new MediaQuery('(min-width: 40em)');
  const roomy = new MediaQuery('(min-width: 56em) and (min-height: 31em)');
  const turn = $derived(screen.turn);
  const hand = $derived(turn?.hand ?? 'unavailable');
  const hasFloor = $derived(hand === 'floor');
  const clockOffset = $derived(screen.now ? Date.parse(screen.now) - Date.now() : 0);
  const recorder = $derived({ state: screen.recorded ? 'recording' : 'stopped' } as const);
  const ownSeat = $derived(media.seats.find((seat) => seat.own));
  let dialog = $state<'' | 'devices' | 'finish'>('');
  const closeDialog = () => (dialog = '');
  const finishSpeaking = () => void onwish('lower');

  onMount(() => {
    void media.join({ camera, microphone: false, pictures: true });
    onjoin();
    return () => void media.leave();
  });
  $effect(() => {
    const orders = turn;
    if (!orders) return;
    untrack(() => {
      media.follow(orders);
      media.publisher.obey(orders);
    });
  });
  $effect(() => {
    if (hasFloor) return;
    untrack(() => {
      void media.publisher.setMicrophone(false);
      if (dialog === 'finish') closeDialog();
    });
  });

  const mediaProblem = $derived.by((): MaybeNotice => {
    const notice = mediaNotice(media, screen.media_down);
    if (!notice) return null;
    const text =
      notice.text === texts(roomMedia)('ownSilenceWhy') ? t('ownSilenceWhy') : notice.text;
    return fromMedia({ ...notice, text }, screen.media_down);
  });

  const step = $derived.by((): FootStep => {
    if (screen.recess) return { status: t('waitResume') };
    if (!turn) return { status: t('listens') };
    if (hasFloor) return floorStep(media, finishSpeaking);
    return { status: hand === 'up' ? t('handRaised') : '' };
  });

  function speakingControls(): Control[] {
    const raised = hand === 'up';
    const handButton = handControl(
      { hasFloor, raised },
      {
        pending: () => false,
        give: () => void onwish(raised ? 'lower' : 'raise'),
        onturn: () => (dialog = 'finish'),
      },
    );
    const [microphoneButton, cameraButton] = captureControls(media);
    return [
      microphoneButton!,
      { ...handButton, disabled: hand === 'unavailable' },
      cameraButton!,
      ...shareControls(media),
      {
        id: 'devices',
        label: stageText('devices'),
        icon: Settings,
        group: 'device',
        rare: true,
        press: () => (dialog = 'devices'),
      },
    ];
  }

  const leave: Control = {
    id: 'leave',
    label: t('leave'),
    icon: LogOut,
    rare: true,
    press: () => void onwish('leave'),
  };
  const offeredControls = $derived(
    [...(turn ? speakingControls() : []), fullScreenControl(), leave].filter((one) => !!one),
  );
  /** In rem. From this width on the row has a place for every control, beside its label. */
  const ROOMY_WIDTH = 56;
</script>

{#snippet ownPicture(plate: string)}
  <Tile name={screen.name} {plate} picture={ownSeat?.camera} own />
{/snippet}
{#snippet selfView()}{@render ownPicture(stageText('me'))}{/snippet}

<RoomFrame>
  {#snippet head()}
    <div class="head on-stage">
      <b><RecordingChip {recorder} lost={!online} plain /></b>
      <span>{t('role')}</span>
      {#if turn && (!wide.current || screen.recess)}
        <HeaderPicture>{@render ownPicture('')}</HeaderPicture>
      {/if}
    </div>
  {/snippet}
  <OutageBanner {media} {online} device="guest" />
  <KeepAwake />
  <NoticeSlot notices={[error && { priority: 'connection', title: error }, mediaProblem]} />
  <h1 class={{ sr: screen.recess }}>{screen.item || screen.title}</h1>
  {#if screen.recess}
    <RecessScreen
      recess={screen.recess}
      now={() => Date.now() + clockOffset}
      next={screen.item}
      recorded={!!turn && !!screen.recorded}
    />
  {:else}
    <GuestStage
      {credentials}
      {screen}
      seats={media.seats}
      selfView={turn && wide.current ? selfView : undefined}
    />
  {/if}
  <FootLine {step} />
  {#snippet controls()}
    <Controls controls={offeredControls} sides={[]} width={ROOMY_WIDTH} compact={!roomy.current} />
  {/snippet}
</RoomFrame>
<Shortcuts controls={offeredControls} open={false} />
<BlurFailure oncamera={() => void media.publisher.setCamera(true)} />
{#if dialog === 'finish'}
  <FinishDialog onfinish={finishSpeaking} onclose={closeDialog} />
{:else if dialog === 'devices'}
  <DeviceChoice
    microphone={media.publisher.metered}
    opening={media.publisher.wanted.microphone}
    onchoose={(kind, id) => void media.publisher.use(kind, id)}
    onclose={closeDialog}
  />
{/if}

<style>
  .head {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 48px;
    padding: 0 8px 0 12px;
    color: var(--on-stage);
    font-size: min(1rem, 21px);
    line-height: 1.1;
  }
  b {
    flex: 1;
  }
  span {
    white-space: nowrap;
  }
  h1:not(.sr) {
    padding: 10px 14px;
    background: var(--paper);
    font-size: min(1.1875rem, 24px);
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
</style>
