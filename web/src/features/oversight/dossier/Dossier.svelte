<!-- The officer's page of one dossier: three answers, votes, playback, documents, acceptance or return. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { get } from '$lib/api/client';
  import type { Ground, VoteWitnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import { t as points } from '$texts/vi/chapters';
  import { t as course } from '$texts/vi/course';
  import { t as round } from '$texts/vi/round';
  import { access } from '$texts/vi/access';
  import { answers as words } from '$texts/vi/answers';
  import { desk } from '$texts/vi/desk';
  import Attachments from '$features/archive/Attachments.svelte';
  import VotedText from '$features/documents/issuing/VotedText.svelte';
  import AccessRequest from '$features/accounts/access/AccessRequest.svelte';
  import Findings from '../portal/Findings.svelte';
  import Contents from '$features/recordings/playback/Contents.svelte';
  import Films from '$features/recordings/playback/Films.svelte';
  import { Viewing } from '$features/recordings/playback/viewing.svelte';
  import { LEAD_MS, minutesOf } from '$features/recordings/playback/chapters';
  import Attendance from '$features/recordings/attendance/Attendance.svelte';
  import { momentOf } from '$features/recordings/playback/link';
  import Sittings from '$features/session/Sittings.svelte';
  import Answers from './Answers.svelte';
  import DossierHeader from './DossierHeader.svelte';
  import OtherTasks from './OtherTasks.svelte';
  import Points from './Points.svelte';
  import { groupDocuments } from './documents';
  import ReportDocuments from './ReportDocuments.svelte';
  import Remind from './Remind.svelte';
  import { hallPage } from '../enrolment/enrolments';
  import Witnesses from '../confirmations/Witnesses.svelte';
  import Review from './Review.svelte';
  import RoundSummary from './RoundSummary.svelte';
  import StepBar from './StepBar.svelte';
  import { nextStep, type Step } from '$features/verify/verdict';
  import Votes from './Votes.svelte';
  import TallySheets from '$features/secret_ballots/paper/TallySheets.svelte';
  import Versions from './Versions.svelte';
  import Viewer from '$features/recordings/playback/Viewer.svelte';

  let { id }: { id: string } = $props();
  const t = texts(desk);
  const say = texts(words);
  const asks = texts(access);
  const base = $derived(`/api/officer/sessions/${id}` as const);
  let asking = $state(false);
  /** The officer has asked to see the dossier. */
  let asked = $state(false);
  let reading = $state.raw<{ url: string; name: string } | null>(null);
  let findings = $state<Findings>();
  let reviewing = $state<'accept' | 'return' | null>(null);
  let lacking = $state('');

  const TABS = [
    'tong-quan',
    'ban-ghi',
    'co-mat',
    'bieu-quyet',
    'van-ban',
    'nhan-xet',
    'cac-to',
    'viec-khac',
  ] as const;
  const part = $derived(new URLSearchParams(router.search).get('phan'));
  const first = $derived(momentOf(router.search) ? 'ban-ghi' : 'tong-quan');
  const tab = $derived(
    part === 'xac-nhan' ? 'bieu-quyet' : (TABS.find((name) => name === part) ?? first),
  );
  function show(name: (typeof TABS)[number] | 'xac-nhan') {
    router.go(`${router.path}?phan=${name}`, { replace: true });
  }

  const verified = resource(() => get(`${base}/verdict`));
  /** The chapters include the verdict's points, so they follow it. */
  const moments = $derived(verified.value?.answers?.points.flatMap(({ at }) => at ?? []).join());
  const checked = $derived(!!verified.value || !!verified.error);
  const logged = resource(() => (moments || checked ? get(`${base}/chapters`) : null));
  const viewing = new Viewing(
    () => base,
    () => logged.value?.chapters.filter(({ routine }) => !routine) ?? [],
  );
  const player = $derived(viewing.player);
  /** Other requests wait for those of the first screen. */
  const drawn = $derived(!!logged.value || !!logged.error);

  const loaded = resource(() => get(base));
  // The access log names the opening of the recording on this very page.
  $effect(() => {
    if (tab === 'viec-khac' && player) void loaded.reload();
  });
  const dossier = $derived(loaded.value);
  /** Others follow this cell: the officer may ask to see the dossier. */
  const others = $derived(loaded.code === 'dossier_of_others' && !asked);
  function retry() {
    asked = false;
    for (const refused of [loaded, logged, verified, witnesses]) void refused.reload();
  }

  const unrecorded = $derived(dossier?.report.mode === 'in_room');
  const RENEWED_AFTER_MS = 3_600_000; // the server checks an older verdict again once it is opened
  verified.poll(() => {
    const verdict = verified.value;
    if (!verdict) return false;
    if (verdict.progress) return 3000;
    const sampling = verdict.answers?.witnesses.grounds.some(
      ({ code }) => code === 'sample_pending',
    );
    const old = Date.now() - Date.parse(verdict.checked_at) > RENEWED_AFTER_MS;
    return (verdict.unchecked > 0 || !!sampling || old) && 15_000;
  });
  const answers = $derived(verified.value?.answers ?? null);
  // Late speech may have arrived since the verdict was made.
  $effect(() => {
    if (player?.recording.marks.some((mark) => mark.kind === 'late')) void verified.reload();
  });
  const canListen = $derived(
    player
      ? player.able
      : !unrecorded &&
          !viewing.opening.error &&
          !answers?.witnesses.grounds.some(({ code }) => code === 'no_recording'),
  );
  const documents = $derived(groupDocuments(dossier?.documents ?? []));
  const addendum = $derived(documents.find((paper) => paper.kind === 'addendum')?.page);
  const voteCount = $derived(answers?.votes_known === false ? '' : (answers?.votes.length ?? ''));
  const tabs = $derived([
    { value: 'tong-quan', label: say('overview') },
    { value: 'ban-ghi', label: t(unrecorded ? 'dossier.session' : 'dossier.recording') },
    { value: 'co-mat', label: say('attendance') },
    { value: 'bieu-quyet', label: t('dossier.votes', { n: voteCount }) },
    { value: 'van-ban', label: t('dossier.documents') },
    { value: 'nhan-xet', label: t('dossier.findings') },
    ...(dossier?.in_round && !dossier.round_withheld
      ? [{ value: 'cac-to', label: round('groups') } as const]
      : []),
    { value: 'viec-khac', label: t('dossier.other') },
  ] as const);

  const witnesses = resource(() => (drawn ? get(`${base}/witnesses`) : null)).poll(15_000);
  const hall = $derived(
    dossier && witnesses.value && !witnesses.value.read_only
      ? hallPage(dossier.peer_id, witnesses.value.cell_id)
      : '',
  );
  const disputes = $derived(witnesses.value?.open_disputes ?? 0);
  /** A member's answer that arrives while the page is open changes the third answer. */
  const heard = $derived(
    witnesses.value && `${disputes} ${witnesses.value.members.map((one) => [one.answer, one.way])}`,
  );
  let heardBefore: string | null = null;
  $effect(() => {
    if (heardBefore !== null && heard !== heardBefore) void verified.reload();
    heardBefore = heard;
  });
  const situation = $derived({
    answers,
    disputes,
    asked: findings?.asked() ?? false,
    toRemind: witnesses.value?.no_reminder ? 0 : (witnesses.value?.to_remind ?? 0),
    invitedHours: (Date.now() - Date.parse(witnesses.value?.asked_at ?? '')) / 3_600_000,
    unheard: canListen ? viewing.unheard.length : 0,
  });
  const step = $derived(nextStep(drawn ? situation : { ...situation, answers: null }));
  let witnessList = $state<HTMLElement>();

  async function showWitnesses() {
    show('xac-nhan');
    await tick();
    witnessList?.scrollIntoView();
    witnessList?.focus({ preventScroll: true });
  }
  // Once all above it has its height.
  const toWitnesses = $derived(
    !!answers && !!witnesses.value && part === 'xac-nhan' && !!witnessList,
  );
  $effect(() => {
    if (toWitnesses) witnessList?.scrollIntoView();
  });

  function playVote({ motion, at }: VoteWitnesses) {
    show('ban-ghi');
    viewing.playFrom(
      viewing.points.find((point) => point.motion === motion)?.from ?? Date.parse(at),
    );
  }

  function playPoint(at: string) {
    show('ban-ghi');
    viewing.playFrom(Date.parse(at) - LEAD_MS.incident);
  }

  async function remarkOn(point: Ground) {
    show('nhan-xet');
    await tick();
    findings?.remarkOn({ ...point, at: unrecorded ? null : point.at });
  }

  async function take(act: Step['act']) {
    if (act === 'accept' || act === 'return') reviewing = act;
    else if (act === 'ask') {
      show('nhan-xet');
      await tick();
      findings?.find();
    } else if (act === 'listen') {
      show('ban-ghi');
      viewing.playKeyPoints();
      await tick();
      document.querySelector('main .player')?.scrollIntoView();
    } else await showWitnesses();
  }
</script>

<svelte:head>
  <title>{dossier ? t('dossier.title', { cell: dossier.cell_name }) : t('board.loading')}</title>
</svelte:head>

{#if loaded.error}
  <main class="page">
    <Banner urgent title={asked ? asks('grant.sent') : loaded.error} />
    {#if others}
      <Button kind="primary" onclick={() => (asking = true)}>{asks('grant.ask.session')}</Button>
    {:else}
      <Button kind="primary" onclick={retry}>{t('dossier.retry')}</Button>
    {/if}
    <Button href="/cap-tren">{t('dossier.back')}</Button>
  </main>
  {#if asking}
    <AccessRequest
      title={asks('grant.ask.session')}
      of={{ session_id: id }}
      onasked={() => {
        asking = false;
        asked = true;
      }}
      onclose={() => (asking = false)}
    />
  {/if}
{:else if !dossier}
  <main class="page" aria-busy="true"><p>{t('board.loading')}</p></main>
{:else}
  <DossierHeader {dossier}>
    <Tabs label={t('dossier.tabs')} tabs={[...tabs]} bind:value={() => tab, show} panel="dossier" />
  </DossierHeader>
  <main class="dossier">
    <div id="dossier-{tab}" role="tabpanel" aria-labelledby="dossier-tab-{tab}">
      {#if tab === 'tong-quan'}
        {#if dossier.sittings}
          <Sittings sittings={dossier.sittings} current={id} base="/ho-so" />
        {/if}
        <Answers {base} {verified} {hall} onwitnesses={showWitnesses} />
        {#if answers}
          <Points
            points={answers.points}
            onplay={canListen ? playPoint : undefined}
            onremark={dossier.read_only ? undefined : remarkOn}
          >
            {#if addendum}
              <Button
                small
                onclick={() => (reading = { url: addendum.url, name: t('after.kind.addendum') })}
              >
                {t('dossier.addendum')}
              </Button>
            {/if}
            {#if findings?.explained()}
              <Button small onclick={() => show('nhan-xet')}>{t('dossier.explained')}</Button>
            {/if}
            {#if findings?.petitions() && !dossier.read_only}
              <Button small kind="quiet" onclick={() => show('nhan-xet')}>
                {say('points.petitions', { n: findings.petitions() })}
              </Button>
            {/if}
          </Points>
        {/if}
      {/if}
      <Viewer
        {viewing}
        compact={tab === 'co-mat'}
        panelOnly={unrecorded ||
          !(tab === 'ban-ghi' || tab === 'co-mat' || (tab === 'nhan-xet' && player))}
      >
        {#snippet offer()}
          {#if situation.unheard && (step.act !== 'listen' || dossier.state !== 'received' || dossier.read_only)}
            <Button onclick={() => take('listen')}>
              {points('playAll', { minutes: minutesOf(viewing.points) })}
            </Button>
          {/if}
        {/snippet}
        {#if tab === 'ban-ghi'}
          <Contents {viewing} {unrecorded}>
            {#if unrecorded}<p class="hint meta">{course('room.unrecorded')}.</p>{/if}
            {#if logged.error}<div class="hint"><ErrorText text={logged.error} /></div>{/if}
            {#if player && !player.able}<Films {base} onplay={() => viewing.pause()} />{/if}
          </Contents>
        {:else if tab === 'co-mat'}
          <Attendance {viewing} {unrecorded} />
        {:else if tab === 'bieu-quyet'}
          {#if answers}<Votes
              votes={answers.votes}
              known={answers.votes_known}
              onplay={unrecorded ? undefined : playVote}
            />{/if}
          <div class="witnesses" bind:this={witnessList} tabindex="-1">
            <Witnesses
              {id}
              {hall}
              list={witnesses}
              onchange={verified.reload}
              reminder={step.act !== 'remind' || dossier.state !== 'received'}
            />
          </div>
        {:else if tab === 'cac-to'}
          <RoundSummary {id} officer />
        {:else if tab === 'viec-khac'}
          <OtherTasks {base} {dossier} {viewing} {unrecorded} />
        {/if}
        <!-- The bar and the review read from these two, whichever tab is shown. -->
        {#if tab === 'van-ban' || reviewing === 'accept'}
          <div class="documents" hidden={tab !== 'van-ban'}>
            <ReportDocuments
              {base}
              {dossier}
              bind:lacking
              onread={(document, name) => (reading = { url: document.url, name })}
            />
          </div>
        {/if}
        {#if tab === 'van-ban'}
          <div class="documents">
            <Versions {dossier} />
            <TallySheets {base} />
          </div>
          <Attachments {base} />
          <VotedText {base} inRound={!!dossier.in_round} />
        {/if}
        {#if drawn || tab === 'nhan-xet'}
          <div hidden={tab !== 'nhan-xet'}>
            <Findings bind:this={findings} {base} {player} readOnly={dossier.read_only} />
          </div>
        {/if}
      </Viewer>
    </div>
  </main>
  {#if !dossier.read_only}
    <StepBar {dossier} {situation} {step} {viewing} onact={take}>
      {#snippet reminder()}<Remind {id} list={witnesses} primary />{/snippet}
    </StepBar>
  {/if}
  {#if reading}
    <Dialog wide title={reading.name} onclose={() => (reading = null)}>
      <div class="desk"><DocumentView url={reading.url} label={reading.name} /></div>
      {#snippet foot()}
        <Button onclick={() => (reading = null)}>{t('dossier.close')}</Button>
      {/snippet}
    </Dialog>
  {/if}
{/if}
<Review
  {base}
  sha256={dossier?.sha256 ?? ''}
  bind:reviewing
  {answers}
  {disputes}
  {lacking}
  unheard={situation.unheard}
  onrefused={witnesses.reload}
  {player}
  onreviewed={(reviewed) => (loaded.value = reviewed)}
/>

<style>
  .dossier,
  [role='tabpanel'] {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 12px;
    min-width: 0;
  }
  .dossier {
    padding: 12px 24px;
  }
  .witnesses {
    padding: 16px var(--side);
    border-top: 1px solid var(--line);
  }
  .hint {
    padding: 6px 16px;
    border-bottom: 1px solid var(--line);
  }
  /* The viewer stays mounted, so that the player keeps its position. */
  #dossier-tong-quan > :global(.viewer) {
    display: none;
  }
  .documents {
    padding: 0 20px;
  }
  .desk {
    margin: 0 -24px;
    padding: 16px;
    background: var(--sunken);
  }
  @media (max-width: 899px) {
    .dossier {
      padding: 8px;
    }
  }
  /* The next step has a row of its own, under returning and accepting. */
  @media (max-width: 599px) {
    .dossier + :global(.bar.brief .acts > .button) {
      flex-basis: auto;
      min-height: 44px;
      padding: 4px 6px;
      font-size: 1rem;
    }
  }
</style>
