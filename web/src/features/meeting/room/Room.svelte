<!-- The member's room: what happens now, who speaks, and one main act. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { untrack, type Component, type Snippet } from 'svelte';
  import { keepFocus } from '$lib/browser/focus';
  import { loadWithRetry } from '$lib/browser/lazy-load';
  import Header from '$lib/ui/Header.svelte';
  import { sheets } from '$lib/ui/sheets.svelte';
  import { ApiError, errorMessage } from '$lib/api/client';
  import type { Document, Motion } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import {
    saveJoinOptions,
    keepChoices,
    loadJoinOptions,
    tokenSource,
  } from '$lib/media/join-options';
  import { importMediaRoom } from '$lib/media/code.svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { go, router } from '$lib/browser/router.svelte';
  import { checkIn, LogNotLoaded } from '$features/session/protocol/signed-commands';
  import { certifiedKey } from '$features/session/protocol/keys';
  import KeyChange from '$features/session/KeyChange.svelte';
  import { acquireSession } from '$features/session/protocol/connections.svelte';
  import { syncMedia } from '$features/session/sync-media.svelte';
  import { room } from '$texts/vi/room';
  import { vote } from '$texts/vi/vote';
  import FirstControls from './FirstControls.svelte';
  import Foot from './Foot.svelte';
  import { moment } from './moment';
  import type { Notice } from './notice';
  import RoomFrame from './RoomFrame.svelte';
  import RoomHead from './RoomHead.svelte';
  import SheetPlaceholder from './SheetPlaceholder.svelte';
  import { afterSound } from './sound-first.svelte';
  import VoteSheet from '$features/session/vote/VoteSheet.svelte';

  let { id }: { id: string } = $props();
  const t = texts(room);
  const v = texts(vote);
  /** The code scanned from the meeting room's screen: who has it needs no camera. */
  const scanned = new URLSearchParams(router.search).get('ma') ?? '';
  if (scanned) {
    // svelte-ignore state_referenced_locally
    saveJoinOptions(id, { camera: false, microphone: false, pictures: false, here: true });
  }
  // svelte-ignore state_referenced_locally
  const joining = loadJoinOptions(id);
  // On the way to the preview, a connection would count the member as present.
  // svelte-ignore state_referenced_locally
  const { live, leave } = acquireSession(id, self.me?.account_id ?? '', !!joining);
  const here = !!joining?.here;
  let media = $state.raw<MediaRoom | null>(null);
  const stageMayLoad = afterSound(() => media, here);
  let wrong = $state.raw<((media: MediaRoom) => Notice | null) | null>(null);
  let sheet = $state<'' | 'people' | 'documents' | 'chat' | 'result' | 'leave' | 'code'>(
    scanned ? 'code' : '',
  );
  /** The end of the header line, which the stage draws. */
  let corner = $state.raw<Snippet<[inSheet: boolean]>>();
  let reading = $state.raw<Document | null>(null);
  // A command can wait long in the outbox, and must not keep the member from giving another.
  const action = new Action({
    stepUp: true,
    concurrent: true,
    describe: (error) => (error instanceof LogNotLoaded ? v('notYet') : errorMessage(error)),
  });
  /** The vote shown, and the one put aside, each as motion and attempt. */
  let voting = $state('');
  let aside = $state('');

  const view = $derived(live.view);
  const now = $derived(view ? moment(view) : null);
  /** Whoever reads the ballots by name goes on reading when the chair goes on. */
  let read = $state.raw<Motion | null>(null);
  const motionKey = $derived(view?.motion ? `${view.motion.id}/${view.motion.attempt}` : '');
  const lost = $derived(live.link === 'lost');
  const stale = $derived(live.stale);
  /** Before that, the notice about the line is not urgent, and so not shown above a sheet. */
  const joined = $derived(here || (!!media && !['joining', 'unable'].includes(media.state)));
  const ended = $derived(now?.kind === 'over');

  $effect(() => {
    if (!joining) {
      // Came by a link: the camera and the connection want a look first.
      go(`/phien/${id}/vao`, { replace: true });
      return;
    }
    let gone = false;
    let own: MediaRoom | null = null;
    if (here) return;
    const token = untrack(() => tokenSource(id));
    // Documents, roll call and votes work before this has arrived.
    const code = () => Promise.all([importMediaRoom(), import('./media-notice')]);
    void loadWithRetry(code).then(([module, { memberNotice }]) => {
      if (gone) return;
      wrong = memberNotice;
      own = new module.MediaRoom(token, id);
      media = own;
      void own.join(joining);
    });
    return () => {
      gone = true;
      void own?.leave();
    };
  });

  $effect(() => leave);
  $effect(keepFocus);
  syncMedia(live, () => media);
  $effect(() => {
    if (media && joining) keepChoices(id, joining, media.publisher.wanted);
  });

  $effect(() => {
    if (now?.kind === 'vote' && motionKey !== aside) voting = motionKey;
  });

  $effect(() => {
    const id = untrack(() => read?.id) ?? view?.motion?.id;
    read = (sheet === 'result' && view?.motions.find((one) => one.id === id)) || null;
    // Voided: these ballots count no more, and are cast anew.
    if (read?.state === 'void') sheet = '';
  });

  $effect(() => {
    if (ended) untrack(() => void media?.leave());
  });

  $effect(() => {
    if (joining && !ended) return router.hold(() => (sheet = 'leave'));
  });

  // The device's key is made in the waiting room, so that the roll call is one tap.
  let prepared = false;
  $effect(() => {
    if (prepared || !view?.me || view.device_certified) return;
    prepared = true;
    untrack(() => void prepare());
  });

  async function prepare() {
    try {
      await certifiedKey(id, live.account, live.view?.my_keys);
    } catch (error) {
      // Not yet: it is asked for again at the roll call.
      if (!(error instanceof ApiError)) action.error = errorMessage(error);
    }
  }

  function present(inRoom?: boolean) {
    const run = () => void action.run(() => checkIn(live, self.installation?.id ?? '', inRoom));
    if (self.fresh(live.now())) run();
    else action.awaitingStepUp = run;
  }

  /** Whoever enters a room's hands needs no room code. */
  function presentInRoom() {
    if (live.view?.next.others.some((act) => act.body.in_room)) present(true);
    else sheet = 'code';
  }

  const give = (name: string) => void action.run(() => live.give(name));

  const onfactor = (then: () => void) => (action.awaitingStepUp = then);

  const walkOut = () =>
    action.run(async () => {
      await live.give('leave');
      go(`/phien/${id}`, { replace: true });
    });

  function openVote() {
    aside = '';
    voting = motionKey;
  }

  function closeVote() {
    aside = motionKey;
    voting = '';
  }

  async function importStage() {
    await stageMayLoad;
    return import('./RoomStage.svelte');
  }

  const loaders: Record<string, () => Promise<{ default: Component<any> }>> = {
    people: () => import('./PeopleSheet.svelte'),
    documents: () => import('./DocumentsSheet.svelte'),
    chat: () => import('./ChatSheet.svelte'),
    result: () => import('./ResultSheet.svelte'),
    leave: () => import('./LeaveSheet.svelte'),
    code: () => import('./CodeSheet.svelte'),
  };
  const close = () => {
    if (sheet === 'code' && scanned) go(router.path, { replace: true });
    sheet = '';
    reading = null;
  };
  const sheetProps = $derived({
    live,
    view,
    above,
    onclose: close,
    busy: action.busy,
    onleave: walkOut,
    ongive: give,
    motion: read ?? view?.motion,
    first: reading,
    code: scanned,
    onfactor,
  });
</script>

{#snippet above()}
  {#if view}
    <RoomHead {view} {lost} {stale} untitled warning={joined ? '' : t('notListening')}>
      {@render corner?.(true)}
    </RoomHead>
    <Lazy of={() => import('./SpeakerStrip.svelte')} given={{ view: view! }} />
  {/if}
{/snippet}

<!-- The call refuses everybody once the session is over. -->
{#if live.refused || (media?.state === 'refused' && now?.kind !== 'over')}
  <Lazy
    of={() => import('./Removed.svelte')}
    given={{ session: live.session, why: live.refused || media?.connection.trouble }}
  />
{:else if view && now?.kind === 'over'}
  <Lazy of={() => import('./Ended.svelte')} given={{ view, live }} />
{:else if view && now}
  <RoomFrame>
    {#snippet head()}<RoomHead {view} {lost} {stale}>{@render corner?.(false)}</RoomHead>{/snippet}
    <Lazy
      of={() => import('./RoomBanner.svelte')}
      given={{
        live,
        view,
        action,
        media,
        device: media && wrong && wrong(media),
      }}
    />
    <div class="stage">
      <Lazy
        of={importStage}
        given={{
          live,
          media,
          here,
          above,
          ongive: give,
          onopen: (name: typeof sheet) => (sheet = name),
          oncorner: (snippet: typeof corner) => (corner = snippet),
        }}
      >
        <FirstControls {view} {media} ongive={give} />
      </Lazy>
    </div>
    <KeyChange {live} />
    <Lazy
      of={() => import('./RolePrompts.svelte')}
      given={{
        live,
        view,
        media,
        here,
        above,
        stageMayLoad,
        onfactor,
        ongive: give,
        oncheckin: () => present(),
        oncode: presentInRoom,
        onvote: openVote,
      }}
    />
    <Foot
      {live}
      {view}
      {now}
      busy={action.busy}
      {media}
      {here}
      oncheckin={() => present()}
      oncode={presentInRoom}
      onvote={openVote}
      onresult={() => (sheet = 'result')}
      ongive={give}
    />
    {#snippet controls()}{@render sheets.controls?.(false)}{/snippet}
  </RoomFrame>

  {#if action.awaitingStepUp}
    <Lazy
      of={() => import('$features/accounts/identity/FactorPrompt.svelte')}
      given={{
        above,
        onclose: () => (action.awaitingStepUp = null),
        onproven: () => action.resume(),
      }}
    />
  {/if}
  {#if voting && voting === motionKey && view.motion && !view.motion.paper}
    {#key voting}
      <VoteSheet
        {live}
        motion={view.motion}
        {above}
        onclose={closeVote}
        {onfactor}
        onread={(document) => {
          reading = document;
          sheet = 'documents';
        }}
      />
    {/key}
  {/if}
  {#if sheet}
    <Lazy of={loaders[sheet]!} given={sheetProps}>
      <SheetPlaceholder {above} onclose={close} />
    </Lazy>
  {/if}
{:else}
  <main class="page">
    <Header back="/phien/{id}" />
    <p class="second" role="status">{t('entering')}</p>
  </main>
{/if}

<style>
  .stage {
    flex: 1;
    display: flex;
  }
</style>
