<!-- The stage of the member's room and of the consoles: the work at hand or the faces, and one row
     of controls. It fills its parent. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import Gauge from '@lucide/svelte/icons/gauge';
  import Keyboard from '@lucide/svelte/icons/keyboard';
  import PictureInPicture from '@lucide/svelte/icons/picture-in-picture-2';
  import LayoutGrid from '@lucide/svelte/icons/layout-grid';
  import Settings from '@lucide/svelte/icons/settings-2';
  import VolumeX from '@lucide/svelte/icons/volume-x';
  import { onMount, type Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import BlurFailure from '$lib/media/blur/BlurFailure.svelte';
  import DeviceChoice from '$lib/media/DeviceChoice.svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { sheets } from '$lib/ui/sheets.svelte';
  import { dataMode } from '$texts/vi/data-mode';
  import { roomStage } from '$texts/vi/room-stage';
  import Content from './Content.svelte';
  import { contentOf } from './content';
  import type { Control } from './controls';
  import Controls from './Controls.svelte';
  import DataModeDialog from './DataModeDialog.svelte';
  import Floating from './Floating.svelte';
  import { prepareFloatingVideo } from './floating-video';
  import { fullScreenControl } from './full-screen.svelte';
  import { layout, type Spot } from './layout';
  import { captureControls, shareControls } from './media-controls';
  import PersonTile from './PersonTile.svelte';
  import Queue from './Queue.svelte';
  import Shortcuts from './Shortcuts.svelte';
  import { stripBeside, stripBesideShare } from './space';
  import Speaker from './Speaker.svelte';
  import type { TileActions } from './tile-actions';
  import PostNotice from '$features/session/PostNotice.svelte';

  interface Props {
    live: LiveSession;
    media: MediaRoom | null;
    /** Takes the place of what content.ts chooses. */
    content?: Snippet;
    /** Names `content`: when it changes, the content comes to the front again. */
    subject?: string;
    /** `content` waits behind the switch, and the faces are in front. */
    facesFirst?: boolean;
    /** `content` is being written in: it stays in sight beside a shared screen. */
    staysInSight?: boolean;
    /** A tile after everybody's faces. With it, a narrow stage shows everybody too. */
    lastTile?: Snippet;
    /** A panel beside what the stage shows. It leaves the row of controls as it is. */
    panel?: Snippet;
    /** The page's own controls, after microphone and camera. */
    controls?: readonly Control[];
    /** Between microphone and camera. */
    hand?: Control;
    /** The last entry of a compact row's menu. */
    leave?: Control;
    /** The page draws the row of controls itself, from `sheets.controls`. */
    detached?: boolean;
    /** For a phone: no faces beside content, and a row of three controls and the menu. */
    compact?: boolean;
    /** Takes the place of the faces. */
    cover?: Snippet;
    /** A short notice that must not take space from the speaker. */
    note?: Snippet;
    /** This device has no media: its member sits in the meeting room. */
    faceless?: boolean;
    onmuteall?: () => void;
    onendturn?: (person: string) => void;
    /** Opens the actions for a person whose tile was pressed; pinning is one of them. */
    onperson?: (person: string, pin: Pick<Control, 'label' | 'press'>) => void;
  }
  let {
    live,
    media,
    content,
    subject = '',
    facesFirst = false,
    staysInSight = false,
    lastTile,
    panel,
    controls: own = [],
    hand,
    leave,
    detached = false,
    compact = false,
    cover,
    note,
    faceless = false,
    onmuteall,
    onendturn,
    onperson,
  }: Props = $props();
  const t = texts(roomStage);
  const m = texts(dataMode);
  const QUEUE_REM = 16;
  /** Of the width for faces, beside the large picture. */
  const GALLERY_SHARE = 0.45;
  const SETTLING_MS = 1000;

  const view = $derived(live.view!);
  const seats = $derived(media?.seats ?? []);
  const sending = $derived(
    media?.publisher.sent.microphone || media?.publisher.sent.camera || media?.publisher.sharing,
  );

  let [width, height, screen, rowWidth] = $state([0, 0, 0, 0]);
  const space = $derived.by(() => {
    const rem = parseFloat(getComputedStyle(document.documentElement).fontSize) || 16;
    return { width: width / rem, height: height / rem, screen: screen / rem, row: rowWidth / rem };
  });

  /** There is room for a shared screen with faces beside it, and for everybody at once. */
  const wide = $derived(!compact && space.row >= 40);
  const shared = $derived(seats.some((seat) => seat.screen));
  /** A wide stage shows a shared screen as content, a narrow one among the faces. */
  const share = $derived(wide && shared ? layout(view, seats).large : null);
  const cameras = $derived(seats.map((seat) => ({ ...seat, screen: null })));

  const chosen = $derived(content ? { key: subject, front: !facesFirst } : contentOf(view));
  /** What the step wants in front. */
  const due = $derived(!!share || staysInSight || (!!chosen?.front && !shared));
  const step = $derived(`${chosen?.key} ${due} ${shared}`);
  /** One's own choice holds until the step changes. */
  let reading = $derived((void step, due));
  const front = $derived((!!chosen || !!share) && (reading || faceless));
  /** The viewer has put the step's content in the place of the shared screen. */
  let shareAside = $derived((void step, false));
  const shareInFront = $derived(front && !!share && !shareAside);
  const contentInSight = $derived(front && (!shareInFront || staysInSight));
  const stripShape = $derived.by(() => {
    if (!shareInFront) return stripBeside(space);
    if (!staysInSight) return stripBesideShare(space);
    return { column: false, places: Math.floor(space.width / 9.5) };
  });
  /** The viewer has asked for everybody where the stage would show the speaker and a few others. */
  let gallery = $state(false);
  /** The picture that was pressed to stay large. */
  let pinned = $state('');
  let [choosing, helping] = $state([false, false]);
  let changingMode = $state(false);
  /** The name of the data mode, unless it is the usual one. */
  const saving = $derived(media && media.mode !== 'full' ? m(media.mode) : undefined);
  const offline = $derived(live.link === 'lost' || !!media?.cutOff);
  let floating = $state<'' | 'open' | 'refused'>('');
  const mayFloat = $derived(!faceless && document.pictureInPictureEnabled);
  $effect(() => {
    if (mayFloat && floating !== 'open') return prepareFloatingVideo();
  });
  const listed = $derived(
    !front && !faceless && !onperson && space.width >= 52 && view.queue.length > 0,
  );
  const faces = $derived({ ...space, width: space.width - (listed ? QUEUE_REM : 0) });

  /** A data mode receives few cameras, so it keeps to the speaker and a few others. */
  const everybodyFits = $derived(wide && !saving);
  const floorPerson = $derived(view.floor?.person);
  const pinnedIsHere = $derived(!!pinned && layout(view, cameras, 0, pinned).large?.key === pinned);
  /** Everybody fits beside the large picture and leaves it about square. */
  const fitsBeside = $derived(everybodyFits && faces.width >= 1.8 * faces.height);
  const hasLarge = $derived.by(() => {
    if (floorPerson || pinnedIsHere || (shared && !wide)) return true;
    return !everybodyFits && !lastTile;
  });
  const equalTiles = $derived(!hasLarge || (gallery && !fitsBeside));

  /** With large letters, the corners of the speaker's picture leave no room between them. */
  const noteOnPicture = $derived(!front && !equalTiles && space.width >= 19);

  // The tiles move when a turn begins or ends. A press that was aimed before that does nothing.
  let settling = $state(false);
  $effect(() => {
    void floorPerson;
    settling = !!onperson;
    const timer = setTimeout(() => (settling = false), SETTLING_MS);
    return () => clearTimeout(timer);
  });

  let body = $state<HTMLElement>();
  function showFaces(all: boolean, key = pinned) {
    // The pressed tile is about to go: the focus stays on the stage.
    if (body?.contains(document.activeElement)) body.focus({ preventScroll: true });
    [reading, gallery, pinned] = [false, all, key];
  }

  export const showsContent = () => contentInSight;
  export function showContent() {
    reading = true;
  }

  function pressTile(spot: Spot) {
    if (spot.screen && shareAside) {
      shareAside = false;
      return;
    }
    const unpins = !front && spot.key === pinned;
    const pin = () => showFaces(false, unpins ? '' : spot.key);
    if (onperson && spot.person) {
      const label = t(unpins ? 'letGo' : 'keep', { name: spot.person.name });
      onperson(spot.person.id, { label, press: pin });
    } else if (!(spot.screen && shareInFront)) {
      pin();
    }
  }
  const actions: TileActions = $derived({
    press: pressTile,
    opensActions: !!onperson,
    endTurn: view.may.includes('end-floor') ? onendturn : undefined,
  });

  const ofGallery = $derived({
    view,
    seats,
    actions,
    lastTile,
    width: faces.width,
    height: faces.height,
  });

  const sides: Control[] = $derived(
    !faceless
      ? [
          {
            id: 'content',
            group: 'view',
            disabled: !chosen && !share,
            label: t('content'),
            icon: FileText,
            pressed: front,
            letter: 'N',
            press: showContent,
          },
          {
            id: 'faces',
            group: 'view',
            label: t('everybody'),
            icon: LayoutGrid,
            pressed: !front,
            letter: 'M',
            press: () => (reading = false),
          },
        ]
      : [],
  );
  const [microphone, camera] = $derived(faceless ? [] : captureControls(media));
  const offered: (Control | false | undefined)[] = $derived([
    microphone,
    hand,
    camera,
    ...own,
    onmuteall &&
      view.may.includes('mute-all') && {
        id: 'mute-all',
        label: t('muteAll'),
        icon: VolumeX,
        letter: 'T',
        press: onmuteall,
      },
    ...shareControls(media),
    fullScreenControl(),
    !faceless && {
      id: 'devices',
      label: t('devices'),
      icon: Settings,
      group: 'device',
      rare: true,
      press: () => (choosing = true),
    },
    !!media && {
      id: 'data-mode',
      label: m('title'),
      state: saving,
      icon: Gauge,
      group: 'device',
      rare: true,
      press: () => (changingMode = true),
    },
    mayFloat && {
      id: 'floating',
      label: t('floating'),
      icon: PictureInPicture,
      pressed: floating === 'open',
      letter: 'P',
      group: 'view',
      rare: true,
      press: () => (floating = floating === 'open' ? '' : 'open'),
    },
    matchMedia('(any-hover: hover)').matches && {
      id: 'shortcuts',
      label: t('shortcuts'),
      icon: Keyboard,
      letter: 'K',
      group: 'device',
      rare: true,
      press: () => (helping = true),
    },
  ]);
  const controls = $derived(offered.filter((one) => !!one));
  /** Switches to the faces or to the content, whichever is not shown. */
  export const otherSide = () => sides.find((side) => !side.pressed && !side.disabled);

  /** A sheet covers the stage, so its row leaves out what changes the stage. */
  export function compactControls(inSheet: boolean): Control[] {
    const side = !inSheet && sides.find(({ pressed }) => !pressed);
    const all = [
      ...controls.slice(0, 3),
      side && { ...side, pressed: undefined, rare: true },
      ...controls.slice(3),
      leave,
    ];
    return all.filter((control) => !!control);
  }

  onMount(() => {
    sheets.controls = row;
    return () => (sheets.controls = undefined);
  });
</script>

{#snippet row(inSheet: boolean)}
  {const short = $derived(compact || inSheet)}
  {#if controls.some((one) => !one.rare)}
    <Controls
      controls={short ? compactControls(inSheet) : controls}
      sides={short ? [] : sides}
      compact={short}
      covered={!inSheet && sheets.open.length > 0}
      width={space.row + 0.75}
    />
  {/if}
{/snippet}

{#snippet galleryBeside(largeKey: string | undefined)}
  <Lazy
    of={() => import('./Gallery.svelte')}
    given={{ ...ofGallery, width: faces.width * GALLERY_SHARE, except: largeKey }}
  />
{/snippet}

<svelte:window bind:innerHeight={screen} />

{#if view.stage === 'recess' && view.recorder.state !== 'off' && sending}
  <PostNotice priority="session" title={t('recessRecorded')} />
{/if}

<section class={['stage', { roomy: space.row >= 48, compact }]} aria-label={t('title')}>
  {#if note && !noteOnPicture}{@render note()}{/if}
  <div class="beside-panel" bind:clientWidth={rowWidth}>
    <div class="space" bind:clientWidth={width} bind:clientHeight={height}>
      <div
        class={[
          'body',
          { upright: front && !stripShape.column, 'with-share': shareInFront, settling },
        ]}
        tabindex="-1"
        bind:this={body}
      >
        <div class="work" hidden={!front}>
          {#if share && shareInFront}
            <div class="share on-stage">
              <PersonTile {view} spot={share} as="large" actions={onperson && actions} />
              {#if chosen && !staysInSight}
                <button class="swap" onclick={() => (shareAside = true)}>{t('stepContent')}</button>
              {/if}
            </div>
          {/if}
          {#if chosen}
            <!-- Hidden, not removed: a look at the faces keeps one's place in the text. -->
            <div class="content" hidden={!contentInSight}>
              {#if content}{@render content()}{:else}<Content {live} />{/if}
            </div>
          {/if}
        </div>
        {#if cover && !front}{@render cover()}
        {:else if !faceless && width && !(compact && front)}
          <div class={['faces', 'on-stage', { beside: front }]}>
            {#if front}
              <Lazy
                of={() => import('./Strip.svelte')}
                given={{
                  view,
                  seats: shareInFront ? cameras : seats,
                  shape: stripShape,
                  small: space.width < 48,
                  pinned,
                  actions,
                  now: () => live.now(),
                  ongallery: () => showFaces(true),
                }}
              />
            {:else if equalTiles}
              <Lazy
                of={() => import('./Gallery.svelte')}
                given={{ ...ofGallery, onclose: hasLarge ? () => showFaces(false) : undefined }}
              />
            {:else}
              <Speaker
                {view}
                seats={wide ? cameras : seats}
                space={faces}
                {saving}
                now={() => live.now()}
                counts={!listed}
                {pinned}
                {actions}
                beside={fitsBeside ? galleryBeside : undefined}
                ongallery={() => showFaces(true)}
              />
              {#if note && noteOnPicture}<div class="over">{@render note()}</div>{/if}
            {/if}
          </div>
        {/if}
        {#if listed}
          <!-- A scrolling region must be reachable by keyboard. -->
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <div class="queue on-stage" tabindex="0" role="region" aria-label={t('queueTitle')}>
            <Queue {view} />
          </div>
        {/if}
      </div>
    </div>
    {@render panel?.()}
  </div>
  {#if floating === 'refused'}<p class="wrong" role="alert">{t('floatingRefused')}</p>{/if}
  {#if !detached}{@render row(false)}{/if}
</section>
<Shortcuts controls={[...controls, ...sides]} bind:open={helping} />
{#if media}<BlurFailure oncamera={() => void media.publisher.setCamera(true)} />{/if}
{#if floating === 'open'}
  <Floating
    {view}
    {seats}
    {pinned}
    lost={offline}
    onclose={(refused) => (floating = refused ? 'refused' : '')}
  />
{/if}
{#if changingMode && media}<DataModeDialog {media} onclose={() => (changingMode = false)} />{/if}
{#if choosing}
  <DeviceChoice
    microphone={media?.publisher.metered}
    opening={media?.publisher.wanted.microphone}
    onchoose={(kind, id) => void media?.publisher.use(kind, id)}
    onclose={() => (choosing = false)}
  />
{/if}

<style>
  .stage {
    --gap: 6px;
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    gap: 4px;
    padding: 6px 6px 2px;
    background: var(--stage);
  }
  .roomy {
    --gap: 8px;
    gap: 6px;
    padding: 12px 12px 6px;
  }
  .compact {
    padding: 0;
  }
  .compact .space {
    min-height: min(120px, 20vh);
  }
  .compact .content {
    border-radius: 0;
  }
  .beside-panel {
    flex: 1;
    display: flex;
    gap: var(--gap);
  }
  .beside-panel > :global(.panel) {
    contain: size;
    overflow: hidden;
    border: 0;
    border-radius: var(--r-tile);
  }
  /* What is shown fits the space and never enlarges it. */
  .space {
    flex: 1;
    position: relative;
    min-height: 10rem;
  }
  .body {
    position: absolute;
    inset: 0;
    display: flex;
    gap: var(--gap);
    outline: none;
  }
  .upright {
    flex-direction: column-reverse;
  }
  .upright.with-share {
    flex-direction: column;
  }
  .settling .faces :global(button) {
    pointer-events: none;
  }
  .work {
    gap: var(--gap);
  }
  .share > :global(.tile) {
    flex: 1;
  }
  .with-share .content {
    flex: 0 0 min(26rem, 45%);
  }
  .swap {
    position: absolute;
    top: 8px;
    right: 8px;
    min-height: 48px;
    padding: 2px 14px;
    border: 0;
    border-radius: var(--r-small);
    background: var(--veil);
    color: var(--on-stage);
    font-size: 1rem;
  }
  .work,
  .share,
  .content,
  .faces {
    position: relative;
    flex: 1;
    min-width: 0;
    min-height: 0;
    display: flex;
  }
  .content {
    flex-direction: column;
    overflow: auto;
    border-radius: var(--r-tile);
    background: var(--surface);
    color: var(--ink);
  }
  .work[hidden],
  .content[hidden] {
    display: none;
  }
  .faces,
  .queue,
  .wrong {
    color: var(--on-stage);
  }
  .beside {
    flex: none;
  }
  .upright .beside {
    flex-direction: column;
  }
  .over {
    position: absolute;
    top: 8px;
    left: 108px;
    max-width: calc(100% - 212px);
  }
  .queue {
    flex: none;
    display: flex;
    flex-direction: column;
    width: 15.5rem;
    overflow-y: auto;
    border-radius: var(--r-tile);
    background: var(--stage-2);
  }
  .wrong {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 16px;
    padding: 0 10px;
    font-size: 1rem;
    line-height: 1.3;
  }
</style>
