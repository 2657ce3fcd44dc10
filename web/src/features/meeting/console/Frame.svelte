<!-- The console's frame: header, two rails, the stage with at most one panel, and the bar.
     A phone has a row of controls instead of the rails. -->
<script lang="ts">
  import NotebookPen from '@lucide/svelte/icons/notebook-pen';
  import type { Snippet } from 'svelte';
  import { keepFocus } from '$lib/browser/focus';
  import { go } from '$lib/browser/router.svelte';
  import OwnSpeech from '$features/recordings/late-speech/OwnSpeech.svelte';
  import { isRecorded } from '$features/recordings/late-speech/plan';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { self } from '$lib/state/me.svelte';
  import KeyChange from '$features/session/KeyChange.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { t } from '$texts/vi/chair';
  import { duesReading } from '$features/notebook/dues/reading.svelte';
  import Guests from '../guest/Guests.svelte';
  import { isOver } from '$features/session/sessions';
  import { Notebook } from '../secretary/notebook.svelte';
  import Writing from '../secretary/Writing.svelte';
  import Content from '../stage/Content.svelte';
  import type { Control } from '../stage/controls';
  import { fullScreenControl } from '../stage/full-screen.svelte';
  import { preloadScreens } from '../stage/preload.svelte';
  import Stage from '../stage/Stage.svelte';
  import ReadAlong from '$features/recordings/transcription/ReadAlong.svelte';
  import AgendaRail from './AgendaRail.svelte';
  import { barOf } from './bar';
  import ConsoleHeader from './ConsoleHeader.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import EndedBar from './EndedBar.svelte';
  import FaceDialog from './FaceDialog.svelte';
  import MoreActs from './MoreActs.svelte';
  import PanelRail from './PanelRail.svelte';
  import { panelControls, queueControl } from './panel-controls';
  import PhoneControls from './PhoneControls.svelte';
  import PhoneHeader from './PhoneHeader.svelte';
  import RollTile from './RollTile.svelte';
  import RoomSystemNotices from './RoomSystemNotices.svelte';
  import SidePanel from './SidePanel.svelte';
  import StepBar from './StepBar.svelte';
  import Unheard from './Unheard.svelte';
  import Unrecorded from './Unrecorded.svelte';
  import Warnings from './Warnings.svelte';
  import Work from './Work.svelte';
  import { workOf } from './work';
  import CallNotices from '../telephone/CallNotices.svelte';

  interface Props {
    controller: ConsoleController;
    live: LiveSession;
    media: MediaRoom | null;
    secretary: boolean;
    onleave: () => void;
    /** Further notices, under the header. */
    children: Snippet;
  }
  let { controller, live, media, secretary, onleave, children }: Props = $props();
  let [width, height] = $state([innerWidth, innerHeight]);
  // Measured in rem, because a media query does not follow the page's own text size.
  const { compact, landscape } = $derived.by(() => {
    const rem = parseFloat(getComputedStyle(document.documentElement).fontSize) || 16;
    const landscape = height <= 30 * rem && width >= Math.max(600, height);
    return { landscape, compact: landscape || width <= 56 * rem };
  });
  // svelte-ignore state_referenced_locally
  const notebook = new Notebook(live.outbox);
  preloadScreens(() => ({ live, media }), [() => import('../resolution/DraftEditing.svelte')]);
  $effect(keepFocus);

  const view = $derived(controller.view);
  const ended = $derived(isOver(view));
  const dues = duesReading(() => view);
  const bar = $derived(barOf(view, dues.act, compact));
  const work = $derived(workOf(view));
  /** Work that needs everybody at a console; the writing page comes back after it. */
  const urgent = $derived(
    work && ['waiting', 'roll', 'names', 'vote', 'paper', 'minutes', 'notice'].includes(work)
      ? work
      : '',
  );
  let writing = $derived(!urgent && secretary);
  const hasMedia = $derived(!ended && view.mode !== 'in_room');
  const recorded = $derived(ended ? view.mode !== 'in_room' : isRecorded(view));
  let more = $state(false);

  let stage = $state<Stage>();
  const shared = $derived(!!media?.seats.some((seat) => seat.screen));
  /** The minutes are a panel beside the stage, except where they are the page's main work. */
  const minutesInPanel = $derived(hasMedia && (compact ? shared : !secretary));
  const writesOnStage = $derived(writing && !minutesInPanel);
  const panel = $derived(controller.panel ?? (writing && minutesInPanel ? 'minutes' : null));
  const minutesInSight = $derived.by(() => {
    if (minutesInPanel) return panel === 'minutes';
    return writing && !(compact && panel) && (stage?.showsContent() ?? true);
  });
  const callsRoll = $derived(view.stage === 'open' || view.stage === 'roll_call');
  const hand = $derived(compact ? queueControl(controller) : undefined);
  const panels = $derived([
    {
      id: 'minutes',
      label: t('rail.minutes'),
      state: notebook.unsaved ? t('rail.unsaved', { n: notebook.unsaved }) : undefined,
      icon: NotebookPen,
      pressed: minutesInSight,
      press: write,
    },
    ...panelControls(controller),
  ]);
  /** The first three stand in a phone's row. Without media, panels take the free places. */
  const controls = $derived(
    hand ? (stage?.compactControls(false) ?? [hand, ...panels.slice(0, 2)]) : [],
  );

  // A panel that covers the stage gives way when the work, the item or the vote changes.
  const item = $derived(view.current_item);
  const voteState = $derived(view.motion?.state);
  $effect(() => {
    void [work, item, voteState];
    if (compact) controller.panel = null;
  });

  function write() {
    writing = !minutesInSight;
    controller.panel = null;
    if (writesOnStage) stage?.showContent();
  }

  function closePanel() {
    if (minutesInPanel) writing = false;
    controller.panel = null;
  }

  function openActions(id: string, pin: Pick<Control, 'label' | 'press'>) {
    const shares = !!media?.seats.some((seat) => seat.person === id && seat.shares);
    controller.form = { Form: FaceDialog, given: { id, shares, pin } };
  }
</script>

<svelte:window bind:innerWidth={width} bind:innerHeight={height} />

{#snippet own()}
  {#if writesOnStage}<Writing {controller} {live} {notebook} />
  {:else if work}<Work {controller} {live} {work} />{/if}
{/snippet}

{#snippet openPanel()}
  {#if panel}
    {#key panel}
      <SidePanel {controller} {live} {notebook} name={panel} onclose={closePanel} />
    {/key}
  {/if}
{/snippet}

{#snippet rollTile()}<RollTile {controller} />{/snippet}

<div class={['console', { compact, landscape, shared, writes: writing }]}>
  {#if compact}<PhoneHeader {controller} {media} side={stage?.otherSide()} />
  {:else}<ConsoleHeader {controller} onleave={ended ? undefined : onleave} />{/if}
  <main>
    <div class="notices">
      <Warnings {controller} {live} {media} />
      {#if recorded && view.contributions?.length}<Unheard {controller} {media} />{/if}
      {#if media}
        <Unrecorded {view} {media} source="microphone" />
        <Unrecorded {view} {media} source="camera" />
      {/if}
      {#if media}<OwnSpeech {live} {media} />{/if}
      <KeyChange {live} />
      {@render children()}
      <CallNotices {view} onhold={(held) => controller.send('hold-telephones', { held })} />
      {#if self.installation?.gateway && controller.pairsHall && view.opened_at && !ended}
        <RoomSystemNotices session={view.id} />
      {/if}
      <Guests {view} onanswer={(body) => controller.send('answer-guest', body)} />
    </div>
    {#if !compact}
      <nav aria-label={t('rails')}>
        <div class="rail left"><AgendaRail {controller} onmore={() => (more = true)} /></div>
        <div class="rail right">
          <PanelRail
            {controller}
            writing={minutesInSight}
            unsaved={notebook.unsaved}
            onwrite={write}
          />
        </div>
      </nav>{/if}
    <div class="body">
      <div class={['middle', { covered: panel }]}>
        {#if hasMedia}<Stage
            {live}
            {media}
            content={writesOnStage || work ? own : undefined}
            subject={writesOnStage ? 'writing' : (work ?? '')}
            facesFirst={!writesOnStage && work === 'roll'}
            staysInSight={writesOnStage}
            panel={compact ? undefined : openPanel}
            lastTile={callsRoll ? rollTile : undefined}
            {compact}
            {hand}
            detached={compact}
            bind:this={stage}
            onmuteall={() => controller.do('mute-all')}
            onendturn={(person) => controller.do('end-floor', { person })}
            onperson={openActions}
          />{:else}<div class="plain">
            {#if writing || work}{@render own()}{:else}<Content {live} />{/if}
          </div>{/if}
        {#if !ended && !['draft', 'convened'].includes(view.stage)}<ReadAlong {live} />{/if}
      </div>
      {#if compact || !hasMedia}{@render openPanel()}{/if}
    </div>
  </main>
  <div class={['next', { edits: bar.main?.command === 'edit-draft' }]}>
    {#if ended}<EndedBar {view} />{:else}<StepBar {controller} {bar} {media} />{/if}
  </div>
  {#if compact}<PhoneControls controls={controls.slice(0, 3)} onmore={() => (more = true)} />{/if}
</div>
{#if more}<MoreActs
    {controller}
    {bar}
    {compact}
    panels={compact ? panels.filter((panel) => !controls.includes(panel)) : []}
    device={compact || hasMedia ? controls.slice(3) : [fullScreenControl()].filter((one) => !!one)}
    onleave={!compact ? undefined : ended ? () => go('/') : onleave}
    onclose={() => (more = false)}
  />{/if}

<style>
  /* As high as the window. Only letters so large that the body would have no room lengthen it. */
  .console {
    container: console / inline-size;
    flex: 1;
    display: flex;
    flex-direction: column;
  }
  .next > :global(.bar) {
    position: static;
  }
  /* The step that opens the draft's editor goes on with the editor's own buttons. */
  .console:has(:global([data-editing])) .edits > :global(.bar) {
    display: none;
  }
  /* The buttons stay where they are when a longer sentence makes the bar higher. */
  .console:not(.compact) .next :global(.bar .acts) {
    align-self: flex-end;
    margin-bottom: 6px;
  }
  /* Fixed widths keep each button in its place when a neighbour changes. */
  .next :global(.bar .acts > .other) {
    flex: 0 0 12.25rem;
    padding: 4px 8px;
    font-size: 1.0625rem;
  }
  .next :global(.bar .acts > .main) {
    flex: 0 0 18rem;
    padding: 4px 8px;
  }
  main {
    flex: 1;
    display: grid;
    grid-template:
      'notices notices notices' auto 'left body right' 1fr / 5.5rem minmax(0, 1fr)
      6.5rem;
  }
  .notices {
    grid-area: notices;
  }
  nav {
    display: contents;
  }
  .rail {
    contain: size;
    display: flex;
    flex-direction: column;
    overflow-y: auto;
  }
  .left {
    grid-area: left;
  }
  .right {
    grid-area: right;
  }
  .body {
    grid-area: body;
    contain: size;
    display: flex;
    min-height: 20rem;
  }
  .middle {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    overflow-y: auto;
  }
  .plain {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    overflow: auto;
    border-inline: 1px solid var(--line);
    background: var(--surface);
  }
  .compact {
    --panel-width: 100%;
  }
  .compact main {
    grid-area: main;
    grid-template: 'notices' auto 'body' 1fr / minmax(0, 1fr);
  }
  .compact .body {
    min-height: 200px;
  }
  /* The counts come before the motion's text. */
  .compact :global(.result > :is(h2, dl)) {
    order: -1;
  }
  .compact .next {
    grid-area: next;
    display: grid;
  }
  .compact .next > :global(.bar) {
    align-content: space-between;
    gap: 6px;
    padding: 8px 12px;
  }
  .compact .next :global(:is(.title, .detail)) {
    font-size: min(1rem, 19px);
    line-height: 1.25;
  }
  .compact .next :global(.acts:has(.main)) {
    flex: 1 1 100%;
    gap: 8px;
  }
  .compact .next :global(.acts > .other) {
    flex-basis: calc(50% - 4px);
    min-height: 48px;
    padding: 2px 4px;
    font-size: min(1rem, 19px);
    line-height: 1.15;
  }
  .compact .next :global(.acts > .main) {
    flex-basis: 100%;
    min-height: 52px;
    font-size: min(1.125rem, 22px);
  }
  .compact .next :global(.acts:not(:has(.button))),
  .compact.writes .next > :global(.bar:not(:has(.button))),
  .compact:not(.shared) .covered {
    display: none;
  }
  /* A phone keeps a shared screen above the open panel. */
  .compact.shared .body {
    flex-direction: column;
  }
  .compact.shared .covered {
    flex: 0 0 40%;
  }
  .compact.shared .covered + :global(.panel) {
    flex: 1;
  }
  .landscape {
    display: grid;
    grid-template: 'main header' auto 'main next' 1fr 'main controls' auto / minmax(0, 1fr) 340px;
  }
</style>
