<!-- The console of chair and secretary: its connection, what this device signs, and its dialogs. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { needsStepUp, ApiError, errorMessage } from '$lib/api/client';
  import PreviewDialog from '$lib/media/PreviewDialog.svelte';
  import { self } from '$lib/state/me.svelte';
  import { router } from '$lib/browser/router.svelte';
  import { checkIn, LogNotLoaded } from '$features/session/protocol/signed-commands';
  import { certifiedKey } from '$features/session/protocol/keys';
  import { acquireSession } from '$features/session/protocol/connections.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import { t } from '$texts/vi/chair';
  import ScoreDialog from '$features/notebook/score/ScoreDialog.svelte';
  import { isOver } from '$features/session/sessions';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import VoteSheet from '$features/session/vote/VoteSheet.svelte';
  import ReviewDialog from '../followup/ReviewDialog.svelte';
  import { beginEditing } from '../resolution/unsaved.svelte';
  import MatterDialog from '$features/secret_ballots/paper/MatterDialog.svelte';
  import { ledCell } from '../recovery/helping.svelte';
  import RecoveryInSession from '../recovery/RecoveryInSession.svelte';
  import Removed from '../room/Removed.svelte';
  import AddItemDialog from './AddItemDialog.svelte';
  import RecessDialog from '../recess/RecessDialog.svelte';
  import AskDialog from './AskDialog.svelte';
  import { ConsoleController } from '$features/session/console/controller.svelte';
  import Frame from './Frame.svelte';
  import LeaveDialog from './LeaveDialog.svelte';
  import KeepAwake from '$features/session/KeepAwake.svelte';
  import { joinMedia } from './media.svelte';
  import PersonDialog from './PersonDialog.svelte';
  import EndingPrompt from './EndingPrompt.svelte';
  import PresencePrompt from './PresencePrompt.svelte';
  import StandingDialog from './StandingDialog.svelte';
  import WarningDialog from './WarningDialog.svelte';
  import { thresholds } from '$features/accounts/rules/thresholds.svelte';

  let { id, secretary = false }: { id: string; secretary?: boolean } = $props();

  // The page is made anew for another session, so the first id is the one.
  // svelte-ignore state_referenced_locally
  const session = id;
  const { live, leave } = acquireSession(session, self.me?.account_id ?? '');
  const media = joinMedia(live);
  const DIALOGS = {
    item: AddItemDialog,
    matter: MatterDialog,
    standing: StandingDialog,
    person: PersonDialog,
    recess: RecessDialog,
    score: ScoreDialog,
  };

  // Two acts are signed on this device, and two open their own forms, so they are not merely sent.
  const controller = new ConsoleController(live, (act) => {
    if (act.command === 'check-in') present(!!act.body.in_room);
    else if (act.command === 'cast-ballot' || act.command === 'show-slip') casting = true;
    else if (act.command === 'edit-draft') beginEditing(live, String(act.body.item));
    else if (act.command === 'review-task') review(act.body.task);
    else return false;
    return true;
  });
  thresholds.load();

  let leaving = $state(false);
  const ended = $derived(!!live.view && isOver(live.view));
  const asked = $derived(live.view?.chair_asked_until ?? null);

  let casting = $state(false);
  /** The chair has a vote to lead: the ballot closes as soon as the log has it. */
  const ballot = $derived(live.view?.motion?.my_ballot_seq);
  $effect(() => {
    if (ballot && untrack(() => controller.chairs)) casting = false;
  });

  // Without a meeting room the chair has no hands to count, so their ballot opens with the vote.
  const dueCommand = $derived(live.view && (live.view.next.first?.command ?? ''));
  let earlierDueCommand: string | null = null;
  $effect(() => {
    const hasBecomeDue = dueCommand === 'cast-ballot' && earlierDueCommand !== null;
    if (hasBecomeDue && untrack(() => controller.view.mode) === 'online') casting = true;
    earlierDueCommand = dueCommand;
  });

  // The row under the ballot can open the queue, which the ballot would cover.
  $effect(() => {
    if (controller.panel === 'queue') casting = false;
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

  const onfactor = (then: () => void) => (controller.action.awaitingStepUp = then);

  function review(id: unknown) {
    const task = controller.view.work.reviewed.find((task) => task.id === id);
    controller.form = { Form: ReviewDialog, given: { task } };
  }

  function present(inRoom: boolean) {
    if (controller.view.mode === 'in_room')
      return controller.do('mark-in-room', { person: controller.view.me });
    const sign = () =>
      checkIn(live, self.installation?.id ?? '', inRoom).catch((error: unknown) => {
        if (needsStepUp(error)) throw error;
        controller.refused =
          error instanceof LogNotLoaded ? t('console.not_yet') : errorMessage(error);
      });
    if (self.fresh(live.now())) void controller.action.run(sign, 'check-in');
    else controller.action.awaitingStepUp = () => present(inRoom);
  }
</script>

<svelte:head>
  <title>{live.view ? `${live.view.cell_name}, ${live.view.title}` : t('console.loading')}</title>
</svelte:head>

{#snippet above()}
  <div class="above">
    {#if live.view && live.view.mode !== 'in_room'}
      <RecordingChip recorder={live.view.recorder} lost={live.link === 'lost'} plain />
    {/if}
    <span>{live.view?.cell_name ?? ''}</span>
  </div>
{/snippet}

{#if live.refused || media.room?.state === 'refused'}
  <Removed {session} why={live.refused} />
{:else if !live.view}
  <main class="page" aria-busy="true"><p>{t('console.loading')}</p></main>
{:else}
  <Frame {controller} {live} media={media.room} {secretary} onleave={() => (leaving = true)}>
    {#if !isOver(live.view)}<KeepAwake />{/if}
    {#if live.view.motions.some((one) => one.box)}
      {const console = $derived({
        asked: casting && !!live.view.motion?.box,
        onopened: () => (casting = false),
      })}
      <Lazy
        of={() => import('$features/secret_ballots/Secret.svelte')}
        given={{ live, media: media.room, above, onfactor, console }}
      />
    {/if}
    {#if !ended && ledCell(live.view)}
      <RecoveryInSession view={live.view} media={media.room} {above} />
    {/if}
  </Frame>
  {#if media.needsPreview}
    <PreviewDialog name={self.me?.name ?? ''} speaks={controller.chairs} onjoin={media.join} />
  {/if}
  {#if controller.asking}
    {const { kind } = $derived(controller.asking)}
    {const Ask = $derived(kind in DIALOGS ? DIALOGS[kind as keyof typeof DIALOGS] : AskDialog)}
    {#key controller.asking}<Ask {controller} asking={controller.asking} />{/key}
  {/if}
  {#if controller.form}<controller.form.Form
      {controller}
      {...controller.form.given}
      onclose={() => (controller.form = null)}
    />{/if}
  {#if controller.warning}<WarningDialog {controller} warning={controller.warning} />{/if}
  {#if asked && controller.chairs}
    <PresencePrompt
      until={asked}
      seats={media.room?.seats ?? []}
      onanswer={() => controller.do('answer')}
    />
  {/if}
  {#if live.view.ends_itself_at}
    <EndingPrompt
      session={id}
      endsAt={live.view.ends_itself_at}
      seats={media.room?.seats ?? []}
      onanswer={() => controller.do('keep-open')}
    />
  {/if}
  {#if leaving}<LeaveDialog {controller} onclose={() => (leaving = false)} />{/if}
  {#if casting && live.view.motion && !live.view.motion.box}
    <!-- A vote that is repeated is another one. -->
    {#key live.view.motion.id}
      <VoteSheet
        sought
        {live}
        motion={live.view.motion}
        {above}
        onclose={() => (casting = false)}
        {onfactor}
        onread={(document) => window.open(`/phien/${session}/tai-lieu/${document.id}`, '_blank')}
      />
    {/key}
  {/if}
  <StepUp action={controller.action} />
{/if}

<style>
  .above {
    display: flex;
    align-items: center;
    gap: 24px;
    height: 100%;
    padding: 0 var(--side);
  }
</style>
