<!-- The stage of the member's room, and the ways to documents, people, chat and tasks: in a rail
     on a laptop, in the controls' menu on a phone. -->
<script lang="ts">
  import Captions from '@lucide/svelte/icons/captions';
  import ClipboardList from '@lucide/svelte/icons/clipboard-list';
  import Files from '@lucide/svelte/icons/files';
  import Flag from '@lucide/svelte/icons/flag';
  import List from '@lucide/svelte/icons/list';
  import ListChecks from '@lucide/svelte/icons/list-checks';
  import ListOrdered from '@lucide/svelte/icons/list-ordered';
  import LogOut from '@lucide/svelte/icons/log-out';
  import MessageSquare from '@lucide/svelte/icons/message-square-text';
  import { onMount, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { texts } from '$lib/i18n';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { sheets } from '$lib/ui/sheets.svelte';
  import { unreadMessages } from '$features/session/chat-unread';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { room } from '$texts/vi/room';
  import { roomStage } from '$texts/vi/room-stage';
  import { captions } from '$texts/vi/captions';
  import { hasWork, outvoted } from '../followup/in-room';
  import { contentOf } from '../stage/content';
  import ControlButton from '../stage/ControlButton.svelte';
  import type { Control } from '../stage/controls';
  import { fullScreenControl } from '../stage/full-screen.svelte';
  import { outcomeOf } from '../stage/outcome';
  import { preloadScreens } from '../stage/preload.svelte';
  import Stage from '../stage/Stage.svelte';
  import { availability } from '$features/recordings/transcription/availability.svelte';
  import Keeping from '$features/recordings/late-speech/Keeping.svelte';
  import Thumbnail from '../stage/Thumbnail.svelte';
  import FinishDialog from './FinishDialog.svelte';
  import { handControl } from './hand';
  import { moment } from './moment';
  import { ROOM_SCREENS } from './screens';
  import SheetPlaceholder from './SheetPlaceholder.svelte';
  import SoundOnly from './SoundOnly.svelte';

  interface Props {
    live: LiveSession;
    media: MediaRoom | null;
    /** In the meeting room: this device has no media of its own. */
    here: boolean;
    above: Snippet;
    ongive: (command: string) => void;
    onopen: (sheet: 'documents' | 'chat' | 'people' | 'result' | 'leave') => void;
    /** Given what the header line shows at its end. */
    oncorner: (corner: Snippet<[inSheet: boolean]>) => void;
  }
  let { live, media, here, above, ongive, onopen, oncorner }: Props = $props();
  const t = texts(roomStage);
  const r = texts(room);
  const c = texts(captions);
  const wide = new MediaQuery('(min-width: 68.75em) and (min-height: 34em)');
  const phone = new MediaQuery('(max-width: 40em), (max-height: 30em)');
  const view = $derived(live.view!);
  let open = $state<'' | 'agenda' | 'work' | 'reserve'>('');
  const onclose = () => (open = '');
  preloadScreens(() => ({ live, media, here }), ROOM_SCREENS);

  // A turn that is over leaves no microphone open, whoever ended it.
  let spoke = false;
  $effect(() => {
    const speaks = !!view.me && view.floor?.person === view.me && !live.awaits('leave-floor');
    if (spoke && !speaks) void media?.publisher.setMicrophone(false);
    spoke = speaks;
  });

  /** As the list that it opens counts them; before the roll call, who has come in. */
  const people = $derived.by(() => {
    const present = view.people.filter((one) => one.attendance === 'present').length;
    if (present) return t('presentCount', { count: present });
    return t('enteredCount', { count: view.people.filter((one) => one.connected).length });
  });
  const myTasks = $derived(view.work.tasks.filter((task) => task.name === live.me?.name).length);
  let tasksSeen = $state(0);
  const openWork = () => ([open, tasksSeen] = ['work', myTasks]);

  /** A secret ballot has no names, and its own notice. */
  const announced = $derived(
    view.motion?.state === 'announced' && !view.motion.paper ? view.motion : null,
  );

  const papers = $derived(view.documents.length + (view.drafts?.length ?? 0));
  const unread = $derived(unreadMessages(view));
  const news = $derived(unread ? t('chatCount', { count: unread }) : undefined);

  const offered: (Control | false | undefined)[] = $derived([
    {
      id: 'documents',
      label: t('documents'),
      state: papers ? t('documentCount', { count: papers }) : undefined,
      icon: Files,
      press: () => onopen('documents'),
    },
    { id: 'people', label: t('people'), state: people, icon: List, press: () => onopen('people') },
    view.chat_allowed && {
      id: 'chat',
      label: t('chat'),
      state: news,
      news,
      icon: MessageSquare,
      press: () => onopen('chat'),
    },
    availability.of(view.id)?.captions && {
      id: 'captions',
      group: 'view',
      label: c('captions'),
      state: c(availability.wanted ? 'on' : 'off'),
      icon: Captions,
      pressed: availability.wanted,
      press: availability.toggle,
    },
    { id: 'agenda', label: t('agenda'), icon: ListOrdered, press: () => (open = 'agenda') },
    !!announced && {
      id: 'ballots',
      label: t('ballots'),
      icon: ListChecks,
      press: () => onopen('result'),
    },
    hasWork(view) && { id: 'work', label: t('work'), icon: ClipboardList, press: openWork },
    outvoted(view).length > 0 && {
      id: 'reserve',
      label: t('reserve'),
      icon: Flag,
      press: () => (open = 'reserve'),
    },
  ]);
  const enlarge = $derived(fullScreenControl());
  const controls = $derived(offered.filter((one) => !!one));
  const leave = {
    id: 'leave',
    label: r('leave'),
    icon: LogOut,
    rare: true,
    press: () => onopen('leave'),
  };

  const myTurn = $derived(!!view.me && view.floor?.person === view.me);
  /** The hand was pressed during the member's own turn. */
  let finishing = $derived((void myTurn, false));
  const place = $derived(view.queue.indexOf(view.me ?? '') + 1);
  const hand = $derived(
    handControl(
      { hasFloor: myTurn, raised: place > 0, place },
      {
        pending: (command) => live.awaits(command),
        give: ongive,
        onturn: () => (finishing = true),
      },
    ),
  );
  const finish = { label: r('finishSpeaking'), press: () => ongive('leave-floor') };
  const setMicrophone = (on: boolean) => void media?.publisher.setMicrophone(on);
  const unmute = { label: r('turnOnMicrophone'), press: () => setMicrophone(true) };
  let keeping = $state(false);
  /** A shared screen still arrives, and keeps the stage. */
  const speaksWithoutPictures = $derived(
    myTurn &&
      !!media?.store.state.weak &&
      media.publisher.microphone &&
      !media.seats.some((seat) => seat.screen),
  );
  const cover = $derived.by(() => {
    if (media?.cutOff) return keeping ? keepingSpeech : undefined;
    return speaksWithoutPictures ? soundOnly : undefined;
  });

  let stage = $state<ReturnType<typeof Stage>>();
  onMount(() => void oncorner(corner));
</script>

{#snippet inHall()}<Lazy of={() => import('./Here.svelte')} given={{ view }} />{/snippet}
{#snippet task()}
  <div role="status">
    <button class="task" onclick={openWork}><ClipboardList size={20} />{t('newTask')}</button>
  </div>
{/snippet}
{#snippet keepingSpeech()}<Keeping onmute={() => setMicrophone(false)} />{/snippet}
{#snippet soundOnly()}<SoundOnly {live} {media} />{/snippet}
{#snippet corner(inSheet: boolean)}
  {const side = $derived(stage?.otherSide())}
  {#if inSheet}
    {#if media?.hears}<Thumbnail {view} seats={media.seats} />{/if}
  {:else if !phone.current}
    <button class="corner leave" onclick={leave.press}><LogOut size={22} />{leave.label}</button>
  {:else if side}
    <button class="corner" onclick={side.press}>
      <span class="sr">{side.label}</span>
      {#if side.id === 'faces'}<Thumbnail {view} seats={media?.seats ?? []} />{:else}<side.icon
          size={26}
        />{/if}
    </button>
  {/if}
{/snippet}

<Stage
  bind:this={stage}
  {live}
  {media}
  faceless={here}
  content={here && !contentOf(view) ? inHall : undefined}
  controls={wide.current ? [] : controls}
  {hand}
  {leave}
  detached
  compact={phone.current}
  {cover}
  note={myTasks > tasksSeen ? task : undefined}
/>
{#if media}
  <Lazy
    of={() => import('$features/recordings/late-speech/OwnSpeech.svelte')}
    given={{ live, media: media!, onkeeping: (now: boolean) => (keeping = now) }}
  />
{/if}
<!-- Otherwise the footer says so. -->
{#if myTurn && (sheets.open.length || moment(view).kind !== 'floor')}
  <PostNotice
    priority="session"
    title={r('yourFloor')}
    actions={[media?.state === 'on' && !media.publisher.wanted.microphone ? unmute : finish]}
  />
{/if}
{#if finishing}
  <FinishDialog onfinish={finish.press} onclose={() => (finishing = false)} />
{/if}
<p class="sr" role="status">
  {#if announced}{outcomeOf(announced, view.people).words}: {announced.text}{/if}
</p>
{#if wide.current}
  <nav>
    {#each controls as control (control.id)}<ControlButton {control} stacked />{/each}
    {#if enlarge}<div><ControlButton control={enlarge} stacked /></div>{/if}
  </nav>
{/if}
{#if open === 'agenda'}
  <Lazy of={() => import('./AgendaSheet.svelte')} given={{ view, above, onclose }}>
    <SheetPlaceholder {above} {onclose} />
  </Lazy>
{:else if open}
  <Lazy of={() => import('../followup/InRoom.svelte')} given={{ live, view, above, open, onclose }}>
    <SheetPlaceholder {above} {onclose} />
  </Lazy>
{/if}

<style>
  nav {
    flex: none;
    display: flex;
    flex-direction: column;
    gap: 10px;
    width: 7rem;
    padding: 12px 4px;
    overflow-y: auto;
    contain: size;
    background: var(--paper);
  }
  nav > :global(button) {
    flex: none;
  }
  nav > div {
    display: grid;
    margin-top: auto;
  }
  .corner {
    flex: none;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 8px;
    min-width: 52px;
    min-height: 48px;
    padding: 0;
    border: 0;
    background: none;
    outline-offset: -3px;
  }
  .leave {
    padding: 0 12px;
  }
  .task {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 44px;
    padding: 2px 12px;
    border: 0;
    border-radius: var(--r-small);
    background: var(--on-stage);
    color: var(--stage);
    font-size: min(1rem, 21px);
    font-weight: 600;
    line-height: 1.2;
    text-align: left;
  }
  /* Faces do not say what is discussed, so an upright phone gives the item a line above them.
     The line is RoomHead's, but the first visit needs no rule about faces. */
  @media (max-width: 40em) and (min-height: 600px) {
    :global(.room:has(.faces) > .titled) {
      display: grid;
      grid-template: minmax(48px, auto) auto / 1fr auto auto;
      row-gap: 0;
    }
    :global(.room:has(.faces) > .titled .item) {
      grid-area: 2 / 1 / 3 / 4;
      display: block;
      padding-bottom: 4px;
      overflow: hidden;
      line-height: 1.3;
      text-overflow: ellipsis;
      white-space: nowrap;
    }
    :global(.room:has(.faces) > .titled .item > *) {
      position: static;
      display: inline;
      clip-path: none;
      font-size: 1em;
    }
  }
</style>
