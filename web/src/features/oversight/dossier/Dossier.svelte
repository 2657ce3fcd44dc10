<!-- The officer's page of one dossier: four tabs, and a bar with the next step. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import type { DossierDocument, VoteWitnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t as points } from '$texts/vi/chapters';
  import { t as course } from '$texts/vi/course';
  import { access } from '$texts/vi/access';
  import { answers as words } from '$texts/vi/answers';
  import { desk } from '$texts/vi/desk';
  import Attachments from '$features/archive/Attachments.svelte';
  import VotedText from '$features/documents/issuing/VotedText.svelte';
  import AccessRequest from '$features/accounts/access/AccessRequest.svelte';
  import Contents from '$features/recordings/playback/Contents.svelte';
  import Films from '$features/recordings/playback/Films.svelte';
  import { Viewing } from '$features/recordings/playback/viewing.svelte';
  import { LEAD_MS } from '$features/recordings/playback/chapters';
  import { minutesOf } from '$features/recordings/playback/key-moments';
  import Attendance from '$features/recordings/attendance/Attendance.svelte';
  import { momentOf } from '$features/recordings/playback/link';
  import Write from '../dispatches/Write.svelte';
  import DossierHeader from './DossierHeader.svelte';
  import { Findings } from './findings.svelte';
  import ListeningTools from './ListeningTools.svelte';
  import More from './More.svelte';
  import Disclosure from './Disclosure.svelte';
  import Overview from './Overview.svelte';
  import { placeOf, type Section, type Tab } from './places';
  import { keyOf } from './point-lines';
  import ReportDocuments from './ReportDocuments.svelte';
  import Remind from './Remind.svelte';
  import Review from './Review.svelte';
  import StepBar from './StepBar.svelte';
  import { nextStep, type Step } from '$features/verify/verdict';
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
  let writeDialog: Write;
  let reviewing = $state<'accept' | 'return' | null>(null);
  let lacking = $state('');

  const { tab, section } = $derived(
    placeOf(router.search, momentOf(router.search) ? 'ban-ghi' : 'tong-quan'),
  );
  /** Opens or closes a section without scrolling. What is being written stays. */
  const fold = (place: Tab | Section) => router.refine(`?phan=${place}`);
  function show(place: Tab | Section) {
    fold(place);
    scrollTo(0, 0);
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
    if (section === 'viec-khac' && player) void loaded.reload();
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
  const tabs = $derived([
    { value: 'tong-quan', label: say('overview') },
    { value: 'ban-ghi', label: t(unrecorded ? 'dossier.session' : 'dossier.recording') },
    { value: 'co-mat', label: say('attendance') },
    { value: 'van-ban', label: t('dossier.documents') },
  ] as const);

  const witnesses = resource(() => (drawn ? get(`${base}/witnesses`) : null)).poll(15_000);
  const findings = new Findings({
    base: () => base,
    points: () => answers?.points ?? [],
    isWanted: () => drawn,
    openDialog: (request) => writeDialog.open(request),
  });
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
    asked: findings.hasAsked,
    toRemind: witnesses.value?.no_reminder ? 0 : (witnesses.value?.to_remind ?? 0),
    invitedHours: (Date.now() - Date.parse(witnesses.value?.asked_at ?? '')) / 3_600_000,
    unheard: canListen ? viewing.unheard.length : 0,
  });
  const step = $derived(nextStep(drawn ? situation : { ...situation, answers: null }));

  async function scrollToSection() {
    await tick();
    const element = section && document.getElementById(section);
    element?.scrollIntoView();
    element?.focus({ preventScroll: true });
  }
  function showWitnesses() {
    show('xac-nhan');
    void scrollToSection();
  }

  /** Everything above the section that a link names has its height. */
  const isLaidOut = $derived(!!dossier && checked && !!witnesses.value);
  $effect(() => {
    if (isLaidOut && untrack(() => section)) void scrollToSection();
  });

  function read({ url }: DossierDocument, name: string) {
    reading = { url, name };
  }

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

  /** Opens the form under the worst point of the answer that is in doubt. */
  function askCell() {
    const point = answers?.points.find(
      ({ question }) => 'about' in step && question === step.about,
    );
    const lineKey = point && keyOf([point]);
    if (!lineKey) return findings.write(null);
    show('tong-quan');
    findings.startDraft(lineKey);
  }

  async function take(act: Step['act']) {
    if (act === 'accept' || act === 'return') reviewing = act;
    else if (act === 'ask') askCell();
    else if (act === 'listen') {
      show('ban-ghi');
      viewing.playKeyPoints();
      await tick();
      document.querySelector('main .player')?.scrollIntoView();
    } else showWitnesses();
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
        <Overview
          {id}
          {dossier}
          {verified}
          {witnesses}
          {findings}
          {section}
          offersReminder={step.act !== 'remind' || dossier.state !== 'received'}
          onfold={fold}
          oncall={showWitnesses}
          onplay={canListen ? playPoint : undefined}
          onplayvote={unrecorded ? undefined : playVote}
          onread={read}
        />
      {/if}
      <Viewer
        {viewing}
        compact={tab === 'co-mat'}
        panelOnly={unrecorded || !(tab === 'ban-ghi' || tab === 'co-mat')}
      >
        {#snippet offer()}
          {#if situation.unheard && (step.act !== 'listen' || dossier.state !== 'received' || dossier.read_only)}
            <Button onclick={() => take('listen')}>
              {points('playAll', { minutes: minutesOf(viewing.unheard) })}
            </Button>
          {/if}
        {/snippet}
        {#if tab === 'ban-ghi'}
          <Contents {viewing} {unrecorded}>
            {#if unrecorded}<p class="hint meta">{course('room.unrecorded')}.</p>{:else}
              <ListeningTools
                {viewing}
                onfind={dossier.read_only ? undefined : (moment) => findings.write(moment)}
              />
            {/if}
            {#if logged.error}<div class="hint"><ErrorText text={logged.error} /></div>{/if}
            {#if player && !player.able}<Films {base} onplay={() => viewing.pause()} />{/if}
          </Contents>
        {:else if tab === 'co-mat'}
          <Attendance {viewing} {unrecorded} />
        {/if}
        <!-- The review reads from this, whichever tab is shown. -->
        {#if tab === 'van-ban' || reviewing === 'accept'}
          <div class="documents" hidden={tab !== 'van-ban'}>
            <ReportDocuments {base} {dossier} bind:lacking onread={read} />
          </div>
        {/if}
        {#if tab === 'van-ban'}
          <div class="documents">
            <Versions {dossier} />
            <TallySheets {base} />
          </div>
          <Attachments {base} />
          <VotedText {base} inRound={!!dossier.in_round} />
          <div class="more" id="viec-khac" tabindex="-1">
            <Disclosure
              bind:open={
                () => section === 'viec-khac', (open) => fold(open ? 'viec-khac' : 'van-ban')
              }
            >
              {t('dossier.other')} <span class="meta">{t('dossier.other.holds')}</span>
            </Disclosure>
          </div>
          {#if section === 'viec-khac'}<More {base} {dossier} {viewing} {unrecorded} />{/if}
        {/if}
      </Viewer>
    </div>
  </main>
  {#if !dossier.read_only}
    <StepBar
      {dossier}
      {situation}
      {step}
      {viewing}
      onact={take}
      onconclude={() => findings.conclude()}
    >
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
<Write bind:this={writeDialog} />
<Unsaved when={() => findings.hasDraft} />
<Review
  {base}
  sha256={dossier?.sha256 ?? ''}
  bind:reviewing
  {answers}
  progress={verified.value?.progress ?? null}
  {disputes}
  {lacking}
  {findings}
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
  .more {
    padding: 4px 20px;
    border-top: 1px solid var(--line);
  }
  .more .meta {
    font-weight: 400;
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
    .dossier + :global(.bar:not(.brief) .acts > .button) {
      flex-basis: 0;
      min-width: min-content;
      font-size: 1rem;
    }
    .dossier + :global(.bar.brief .acts > .button) {
      flex-basis: auto;
      min-height: 44px;
      padding: 4px 6px;
      font-size: 1rem;
    }
  }
</style>
