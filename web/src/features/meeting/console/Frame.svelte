<!-- The console's frame: header, two rails, the stage with at most one panel, and the bar. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import OwnSpeech from '$features/recordings/late-speech/OwnSpeech.svelte';
  import { isRecorded } from '$features/recordings/late-speech/plan';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import KeyChange from '$features/session/KeyChange.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { t } from '$texts/vi/chair';
  import { duesReading } from '$features/notebook/dues/reading.svelte';
  import Guests from '../guest/Guests.svelte';
  import { isOver } from '$features/session/sessions';
  import { paperAtHand } from '$features/secret_ballots/paper/paper';
  import { Notebook } from '../secretary/notebook.svelte';
  import Writing from '../secretary/Writing.svelte';
  import Content from '../stage/Content.svelte';
  import { captureControls } from '../stage/media-controls';
  import Stage from '../stage/Stage.svelte';
  import ReadAlong from '$features/recordings/transcription/ReadAlong.svelte';
  import AgendaRail from './AgendaRail.svelte';
  import { barOf } from './bar';
  import ConsoleHeader from './ConsoleHeader.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import EndedBar from './EndedBar.svelte';
  import MoreActs from './MoreActs.svelte';
  import PanelRail from './PanelRail.svelte';
  import SidePanel from './SidePanel.svelte';
  import StepBar from './StepBar.svelte';
  import Unheard from './Unheard.svelte';
  import Warnings from './Warnings.svelte';
  import Work from './Work.svelte';
  import { workOf } from './work';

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
  const narrow = new MediaQuery('max-width: 56em');
  // svelte-ignore state_referenced_locally
  const notebook = new Notebook(live.outbox);

  const view = $derived(controller.view);
  const ended = $derived(isOver(view));
  const dues = duesReading(() => view);
  const bar = $derived(barOf(view, dues.act));
  const work = $derived(workOf(view));
  /** Work that needs everybody at a console; the writing page comes back after it. */
  const urgent = $derived(
    work && ['waiting', 'roll', 'names', 'vote', 'paper', 'minutes', 'notice'].includes(work)
      ? work
      : '',
  );
  let writing = $derived(!urgent && secretary);
  /** On a phone these need the room of the faces too. */
  const long = $derived(
    work === 'minutes' || work === 'names' || (work === 'paper' && !!paperAtHand(view)?.box),
  );
  const alone = $derived(narrow.current && (writing || long));
  const hasMedia = $derived(!ended && view.mode !== 'in_room');
  const recorded = $derived(ended ? view.mode !== 'in_room' : isRecorded(view));
  let more = $state(false);

  // A panel that covers the stage gives way when the work changes.
  $effect(() => {
    void work;
    if (narrow.current) controller.panel = null;
  });

  function write() {
    writing = !writing || (narrow.current && !!controller.panel);
    controller.panel = null;
  }
</script>

{#snippet own()}
  {#if writing}<Writing {controller} {live} {notebook} />
  {:else if work}<Work {controller} {live} {work} />{/if}
{/snippet}

<div class={['console', { writes: writing }]}>
  <ConsoleHeader {controller} onleave={ended ? undefined : onleave} />
  <Warnings {controller} {live} />
  {#if recorded && view.contributions?.length}<Unheard {controller} />{/if}
  {#if media}<OwnSpeech {live} {media} />{/if}
  <KeyChange {live} />
  {@render children()}
  <Guests {view} onanswer={(body) => controller.send('answer-guest', body)} />
  <main>
    <nav aria-label={t('rails')}>
      <div class="rail left"><AgendaRail {controller} onmore={() => (more = true)} /></div>
      <div class="rail right">
        <PanelRail {controller} {writing} unsaved={notebook.unsaved} onwrite={write} />
      </div>
    </nav>
    <div class="body">
      <div class={['middle', { covered: controller.panel }]}>
        {#if hasMedia}<Stage
            {live}
            {media}
            content={writing || work ? own : undefined}
            subject={writing ? 'writing' : (work ?? '')}
            faceless={alone}
            controls={alone ? captureControls(media) : []}
            warns
            onmuteall={() => controller.do('mute-all')}
          />{:else}<div class="plain">
            {#if writing || work}{@render own()}{:else}<Content {live} />{/if}
          </div>{/if}
        {#if !ended && !['draft', 'convened'].includes(view.stage)}<ReadAlong {live} />{/if}
      </div>
      {#if controller.panel}
        {#key controller.panel}<SidePanel {controller} {live} name={controller.panel} />{/key}
      {/if}
    </div>
  </main>
  {#if ended}<EndedBar {view} />{:else}<StepBar {controller} {bar} {media} />{/if}
</div>
{#if more}<MoreActs {controller} {bar} onclose={() => (more = false)} />{/if}

<style>
  /* As high as the window. Only letters so large that the body would have no room lengthen it. */
  .console {
    container: console / inline-size;
    flex: 1;
    display: flex;
    flex-direction: column;
  }
  .console > :global(.bar) {
    position: static;
  }
  main {
    flex: 1;
    display: grid;
    grid-template: 'left body right' 1fr / 5.5rem minmax(0, 1fr) 6.5rem;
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
  @container console (max-width: 56rem) {
    main {
      grid-template: 'rails' auto 'body' 1fr / minmax(0, 1fr);
    }
    nav {
      display: flex;
      flex-wrap: wrap;
      border-bottom: 1px solid var(--line);
    }
    .rail {
      display: contents;
    }
    .console > :global(.bar) {
      padding: 8px 12px calc(8px + var(--safe-bottom));
    }
    .console > :global(.bar .acts) {
      flex: 1 1 18rem;
    }
    .console > :global(.bar .title) {
      font-size: 1.0625rem;
    }
    .console > :global(.bar .button) {
      flex-basis: 0;
      min-width: min-content;
      min-height: 52px;
      padding-block: 4px;
      font-size: 1.0625rem;
    }
    .console > :global(.bar .acts:not(:has(.button))),
    .writes > :global(.bar:not(:has(.button))),
    .covered {
      display: none;
    }
  }
</style>
