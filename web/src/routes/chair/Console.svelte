<!-- What the chair's and the secretary's consoles share: connection, media, columns or tabs, dialogs. -->
<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import NotebookPen from '@lucide/svelte/icons/notebook-pen';
  import Gavel from '@lucide/svelte/icons/gavel';
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import { untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { needsStepUp, ApiError, errorMessage } from '$lib/api/client';
  import type { SessionView } from '$lib/api/types';
  import { clock, day, weekday } from '$lib/i18n/format';
  import { self } from '$lib/me.svelte';
  import { loadJoinOptions, tokenSource } from '$lib/media/join-options';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import { loadWithRetry } from '$lib/lazy-load';
  import { router } from '$lib/router.svelte';
  import { checkIn, LogNotLoaded } from '$lib/session/signed-commands';
  import { certifiedKey } from '$lib/session/keys';
  import KeyChange from '$lib/session/KeyChange.svelte';
  import { acquireSession } from '$lib/session/connections.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import { t } from '$texts/vi/chair';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import { minutesLeft } from '../retention/disk-space';
  import Guests from '../guest/Guests.svelte';
  import StepUp from '../member/StepUp.svelte';
  import VoteSheet from '../member/vote/VoteSheet.svelte';
  import CaptionsButton from '../transcription/CaptionsButton.svelte';
  import ReadAlong from '../transcription/ReadAlong.svelte';
  import MatterDialog from '../paper-ballot/MatterDialog.svelte';
  import PaperPanel from '../paper-ballot/PaperPanel.svelte';
  import AgendaColumn from './AgendaColumn.svelte';
  import AskDialog from './AskDialog.svelte';
  import ConsoleHeader from './ConsoleHeader.svelte';
  import { ConsoleController } from './controller.svelte';
  import LeaveDialog from './LeaveDialog.svelte';
  import { isOver } from '../member/sessions';
  import MoreActs from './MoreActs.svelte';
  import PeopleColumn from './PeopleColumn.svelte';
  import Stage from './Stage.svelte';
  import StandingDialog from './StandingDialog.svelte';
  import StepBar from './StepBar.svelte';
  import PresencePrompt from './PresencePrompt.svelte';
  import { thresholds } from './thresholds.svelte';
  import { t as course } from '$texts/vi/course';
  import { isSecret } from '../course/types';

  interface Props {
    id: string;
    centre: Snippet<[ConsoleController, () => void]>;
    /** While what stands below needs the room more than the pictures. */
    strip?: (view: SessionView) => boolean;
    secretary?: boolean;
  }
  let { id, centre, strip = () => true, secretary = false }: Props = $props();

  // The page is made anew for another session, so the first id is the one.
  // svelte-ignore state_referenced_locally
  const session = id;
  const { live, leave } = acquireSession(session, self.me?.account_id ?? '');
  let media = $state.raw<MediaRoom | null>(null);
  let casting = $state(false);

  // Two acts are signed on this device, so they are not merely sent.
  const controller = new ConsoleController(live, (act) => {
    if (act.command === 'check-in') present();
    else if (act.command === 'cast-ballot') casting = true;
    else return false;
    return true;
  });
  thresholds.load();

  const wide = new MediaQuery('min-width: 1100px');
  let tab = $state<'centre' | 'agenda' | 'people'>('centre');
  let more = $state(false);
  let leaving = $state(false);

  const ended = $derived(!!live.view && isOver(live.view));
  const admitted = $derived(
    !!live.view && !['draft', 'convened'].includes(live.view.stage) && !ended,
  );
  const oneRoom = $derived(live.view?.mode === 'in_room');
  const away = $derived(live.view?.chair_away_since ?? null);
  const asked = $derived(live.view?.chair_asked_until ?? null);
  /** The roll is called and the reader has not answered; for others the bar itself asks. */
  const unmarked = $derived(
    !!live.me &&
      !live.me.checked_in &&
      live.may(oneRoom ? 'mark-in-room' : 'check-in') &&
      !['draft', 'convened', 'waiting', 'open'].includes(live.view?.stage ?? '') &&
      live.view?.next.act?.command !== 'check-in',
  );
  /** The middle shows the roll, with everybody who is not known yet. */
  const rolls = $derived(['open', 'roll_call'].includes(live.view?.stage ?? ''));
  const needs = $derived(
    live.view?.people.filter((person) => person.attendance === 'dropped').length ?? 0,
  );

  $effect(() => {
    if (!admitted || oneRoom) return;
    let gone = false;
    let own: MediaRoom | null = null;
    const token = untrack(() => tokenSource(session));
    // The console works before pictures and sound have arrived.
    void loadWithRetry(() => import('$lib/media/room.svelte')).then((module) => {
      if (gone) return;
      own = new module.MediaRoom(token, session);
      media = own;
      const joining = loadJoinOptions(session);
      void own.join(joining ?? { camera: true, microphone: true, pictures: true });
    });
    return () => {
      gone = true;
      media = null;
      void own?.leave();
    };
  });
  $effect(() => {
    const open = live.link === 'open';
    const own = media;
    untrack(() => own?.signalled(open));
  });
  $effect(() => {
    const line = media?.state === 'on' && media.quality !== 'none' ? media.quality : 'good';
    const shown = media?.sent ?? { microphone: false, camera: false };
    untrack(() => live.report({ line, ...shown }));
  });

  // Who has handed over the chair may go back to the room.
  const holding = $derived(
    !!live.view?.my_roles.some((one) => /^(chair|secretary)$/.test(one)) && !ended,
  );
  $effect(() => {
    if (holding) return router.hold(() => (leaving = true));
  });

  // The device's key is made while waiting, so that the roll call is one tap.
  let prepared = false;
  $effect(() => {
    if (prepared || !live.view?.me || live.view.device_certified || ended) return;
    prepared = true;
    untrack(() => {
      certifiedKey(session, live.account, live.view?.my_keys).catch((error: unknown) => {
        if (!(error instanceof ApiError)) controller.refused = errorMessage(error);
      });
    });
  });
  $effect(() => leave);

  function present() {
    if (oneRoom) return controller.do('mark-in-room', { person: controller.view.me });
    const sign = () =>
      checkIn(live, self.installation?.id ?? '').catch((error: unknown) => {
        if (needsStepUp(error)) throw error;
        controller.refused =
          error instanceof LogNotLoaded ? t('console.not_yet') : errorMessage(error);
      });
    if (self.fresh(live.now())) void controller.action.run(sign, 'check-in');
    else controller.action.awaitingStepUp = present;
  }
</script>

<svelte:head>
  <title>{live.view ? `${live.view.cell_name}, ${live.view.title}` : t('console.loading')}</title>
</svelte:head>

{#snippet banner()}
  {@const connected = controller.view.people.filter((person) => person.connected).length}
  {@const minutes = minutesLeft(controller.view.recorder.disk_free, connected)}
  {#if live.alarm}
    <Banner urgent title={live.alarm.titleDesk}>{live.alarm.whyDesk}</Banner>
  {:else if live.link === 'lost'}
    <Banner urgent title={t('console.lost')}>
      {#snippet icon()}<WifiOff size={22} />{/snippet}
    </Banner>
  {:else if controller.view.trouble}
    <Banner urgent title={t('banner.trouble')}>{controller.view.trouble}</Banner>
  {:else if controller.view.recorder.state === 'stopped'}
    <Banner
      urgent
      title={t('banner.recorder', {
        reason: controller.view.recorder.reason || t('banner.recorder.unknown'),
      })}
    >
      {t('banner.recorder.more')}
    </Banner>
  {:else if minutes !== null && controller.view.recorder.state === 'recording'}
    <Banner title={t('banner.disk', { minutes })}>{t('banner.disk.more')}</Banner>
  {:else if !away && !controller.view.upper_committee_connected && admitted && controller.view.opened_at}
    <Banner kind="quiet" title={t('banner.offline')}>{t('banner.offline.more')}</Banner>
  {/if}
  {#if isSecret(controller.view) && !ended}
    <Banner title={course('secret.title')}>{course('secret.help')}</Banner>{/if}
  <!-- Who may take the chair must read this whatever else is wrong. -->
  {#if controller.view.leaderless}
    <Banner
      title={away ? t('console.leaderless.since', { time: clock(away) }) : t('console.leaderless')}
    >
      {controller.view.leaderless}
    </Banner>
  {:else if away}
    <Banner title={t('console.away', { time: clock(away) })}>{t('console.away.more')}</Banner>
  {:else if asked && !controller.chairs}
    <Banner title={t('console.asked')}>{t('console.asked.more', { time: clock(asked) })}</Banner>
  {/if}
{/snippet}

{#snippet above()}
  <div class="above">
    <RecordingChip state={live.view?.recorder.state ?? 'off'} plain />
    <span>{live.view?.cell_name ?? ''}</span>
  </div>
{/snippet}

{#snippet tools()}
  {#if secretary}
    {#if controller.chairs}
      <Button small kind="quiet" href="/phien/{id}/chu-tri">
        {#snippet icon()}<Gavel size={20} />{/snippet}
        {t('head.console')}
      </Button>
    {/if}
  {:else if !ended}
    <Button small kind="quiet" href="/phien/{id}/thu-ky">
      {#snippet icon()}<NotebookPen size={20} />{/snippet}
      {t('head.minutes')}
    </Button>
  {/if}
  {#if !ended}
    <CaptionsButton {id} />
    <Button small kind="quiet" onclick={() => (more = true)}>
      {#snippet icon()}<Ellipsis size={20} />{/snippet}
      {t('head.more')}
    </Button>
  {/if}
{/snippet}

{#snippet ownRoll()}
  <Banner kind="quiet" title={t('roll.self')}>
    {#snippet action()}
      <Button
        small
        busy={controller.sending === 'check-in'}
        onclick={() => controller.do('check-in')}
      >
        {t('roll.self.button')}
      </Button>
    {/snippet}
  </Banner>
{/snippet}

{#snippet stage()}
  {#if !ended && !oneRoom}<Stage {controller} {media} strip={strip(controller.view)} />{/if}
{/snippet}

{#snippet middle(pictures: boolean)}
  <div class="centre">
    {#if pictures}{@render stage()}{/if}
    {#if admitted}<ReadAlong {live} />{/if}
    <PaperPanel {controller} {live} />
    {@render centre(controller, () => (casting = true))}
  </div>
{/snippet}

{#if live.refused}
  <main class="page"><Banner urgent title={live.refused} /></main>
{:else if !live.view}
  <main class="page" aria-busy="true"><p>{t('console.loading')}</p></main>
{:else}
  <div class={['console', { wide: wide.current }]}>
    <ConsoleHeader {controller} onleave={ended ? undefined : () => (leaving = true)} />
    {@render banner()}
    <KeyChange {live} />
    <Guests view={controller.view} onanswer={(body) => controller.send('answer-guest', body)} />
    {#if unmarked}{@render ownRoll()}{/if}
    {#if wide.current && controller.everybody && !ended}
      <!-- The whole room: the agenda waits, what is at work and who is here stay beside. -->
      <main class="columns room">
        {@render stage()}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="side scroll" tabindex="0" role="region" aria-label={t('tab.session')}>
          {@render middle(false)}
          <div class="tools">{@render tools()}</div>
          <PeopleColumn {controller} beside={rolls} />
        </div>
      </main>
    {:else if wide.current}
      <main class="columns">
        <div class="side"><AgendaColumn {controller} {tools} /></div>
        <!-- A scrolling column must be reachable by keyboard. -->
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="scroll" tabindex="0" role="region" aria-label={t('tab.session')}>
          {@render middle(true)}
        </div>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="side scroll" tabindex="0" role="region" aria-label={t('tab.people')}>
          <PeopleColumn {controller} beside={rolls} />
        </div>
      </main>
    {:else}
      <main class="one">
        <Tabs
          label={t('tabs')}
          panel="part"
          bind:value={tab}
          tabs={[
            { value: 'centre', label: secretary ? t('tab.minutes') : t('tab.session') },
            { value: 'agenda', label: t('tab.agenda') },
            { value: 'people', label: t('tab.people'), mark: needs },
          ]}
        />
        <div class="part" role="tabpanel" id="part-{tab}" aria-labelledby="part-tab-{tab}">
          {#if tab === 'centre'}
            {@render middle(true)}
            <div class="tools">
              {@render tools()}
              <p class="meta">
                {controller.view.title}, {weekday(controller.view.starts_at)}
                {day(controller.view.starts_at)}. {t('head.log', {
                  lines: controller.view.head.seq,
                })}.
              </p>
            </div>
          {:else if tab === 'agenda'}<AgendaColumn {controller} />
          {:else}<PeopleColumn {controller} />{/if}
        </div>
      </main>
    {/if}
    <StepBar {controller} {media} />
  </div>
  {#if controller.asking}
    {@const { kind } = controller.asking}
    {@const Ask =
      kind === 'matter' ? MatterDialog : kind === 'standing' ? StandingDialog : AskDialog}
    {#key controller.asking}<Ask {controller} asking={controller.asking} />{/key}
  {/if}
  {#if controller.form}<controller.form.Form
      {controller}
      {...controller.form.given}
      onclose={() => (controller.form = null)}
    />{/if}
  {#if asked && controller.chairs}
    <PresencePrompt
      until={asked}
      seats={media?.seats ?? []}
      onanswer={() => controller.do('answer')}
    />
  {/if}
  {#if leaving}<LeaveDialog {controller} onclose={() => (leaving = false)} />{/if}
  {#if more}<MoreActs {controller} onclose={() => (more = false)} />{/if}
  {#if casting && live.view.motion}
    <!-- A vote that is repeated is another one. -->
    {#key live.view.motion.id}
      <VoteSheet
        sought
        {live}
        motion={live.view.motion}
        {above}
        onclose={() => (casting = false)}
        onfactor={(then) => (controller.action.awaitingStepUp = then)}
        onread={(document) => window.open(`/phien/${session}/tai-lieu/${document.id}`, '_blank')}
      />
    {/key}
  {/if}
  <StepUp action={controller.action} />
{/if}

<style>
  .console {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  /* The columns scroll, the page does not; a demo's mark above takes its own line. */
  :global(#app:has(> .console.wide)) {
    height: 100dvh;
    overflow: hidden;
  }
  .wide {
    min-height: 0;
  }
  .columns {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: 332px minmax(0, 1fr) 360px;
  }
  .room {
    grid-template-columns: minmax(0, 1fr) 400px;
  }
  .room > :global(.stage) {
    border-radius: 0;
  }
  .columns > * {
    min-height: 0;
    display: flex;
    flex-direction: column;
  }
  .side {
    background: var(--surface);
  }
  .side:first-child {
    border-right: 1px solid var(--line);
  }
  .side:last-child {
    border-left: 1px solid var(--line);
  }
  .scroll {
    overflow-y: auto;
  }
  .scroll:focus-visible {
    outline-offset: -3px;
  }
  .centre {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 16px;
    padding: 16px;
  }
  .one,
  .part {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  .one .centre {
    padding: 0 0 16px;
  }
  .console > :global(.banner + .banner) {
    border-top: 1px solid var(--warn);
  }
  .above {
    display: flex;
    align-items: center;
    gap: 24px;
    height: 100%;
    padding: 0 var(--side);
  }
  .tools p {
    display: none;
    flex-basis: 100%;
  }
  @media (max-width: 599px) {
    .tools p {
      display: block;
    }
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding: 0 var(--side) 16px;
  }
</style>
