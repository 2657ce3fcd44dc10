<!-- The officer's page of one dossier: three answers, votes, playback, documents, acceptance or return. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import Inbox from '@lucide/svelte/icons/inbox';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import { access } from '$texts/vi/access';
  import { answers as words } from '$texts/vi/answers';
  import { desk } from '$texts/vi/desk';
  import Retention from '$features/recordings/retention/Retention.svelte';
  import Attachments from '$features/archive/Attachments.svelte';
  import Signed from '$features/documents/issuing/Signed.svelte';
  import Archive from '$features/archive/Archive.svelte';
  import AccessRequest from '$features/accounts/access/AccessRequest.svelte';
  import { hourOrDay } from '../portal/board';
  import Findings from '../portal/Findings.svelte';
  import type { Player } from '$features/recordings/playback/player.svelte';
  import AccessLog from '$features/accounts/access/AccessLog.svelte';
  import RecordingCopy from './RecordingCopy.svelte';
  import { groupDocuments } from './documents';
  import { pointsOf } from '$features/recordings/playback/points';
  import ReportDocuments from './ReportDocuments.svelte';
  import AnswerCard from '$features/verify/AnswerCard.svelte';
  import Checks from '$features/verify/Checks.svelte';
  import Notes from './Notes.svelte';
  import Remind from './Remind.svelte';
  import Witnesses from '../confirmations/Witnesses.svelte';
  import Review from './Review.svelte';
  import StepBar from './StepBar.svelte';
  import { nextStep, notesOf, QUESTIONS, withoutNotes, type Step } from '$features/verify/verdict';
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
  let player = $state.raw<Player | null>(null);
  let reading = $state.raw<{ url: string; name: string } | null>(null);
  let findings = $state<Findings>();
  let listing = $state(false);
  let reviewing = $state<'accept' | 'return' | null>(null);
  let lacking = $state('');

  const loaded = resource(() => {
    void player; // opening the recording is logged, by name, on this very page
    return get(base);
  });
  const dossier = $derived(loaded.value);
  /** Others follow this cell: the officer may ask to see the dossier. */
  const others = $derived(loaded.code === 'dossier_of_others' && !asked);
  function retry() {
    asked = false;
    void loaded.reload();
  }

  const unrecorded = $derived(dossier?.report.mode === 'in_room');
  const verified = resource(() => get(`${base}/verdict`));
  const verdict = $derived(verified.value);
  const answers = $derived(verdict?.answers ?? null);
  // Late speech may have arrived since the verdict was made.
  $effect(() => {
    if (player?.recording.marks.some((mark) => mark.kind === 'late')) void verified.reload();
  });
  const checking = new Action();
  let checkedOn = $state(false);
  const unheard = $derived(
    player ? pointsOf(player.recording).filter((mark) => !player?.heard.has(mark.at_ms)) : [],
  );
  const addendum = $derived(
    groupDocuments(dossier?.documents ?? []).find((paper) => paper.kind === 'addendum')?.page,
  );
  const when = $derived(
    dossier?.started_at
      ? t('dossier.when', {
          title: dossier.title,
          day: day(dossier.started_at),
          from: clock(dossier.started_at),
          to: dossier.closed_at ? clock(dossier.closed_at) : '',
        })
      : (dossier?.title ?? ''),
  );

  const witnesses = resource(() => get(`${base}/witnesses`)).poll(15_000);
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
    canCheck: !!verdict?.unchecked && !unrecorded && !checkedOn,
    asked: findings?.asked() ?? false,
    toRemind: witnesses.value?.no_reminder ? 0 : (witnesses.value?.to_remind ?? 0),
    invitedHours: (Date.now() - Date.parse(witnesses.value?.asked_at ?? '')) / 3_600_000,
    unheard: unheard.length,
  });
  const step = $derived(nextStep(situation));
  let witnessList = $state<HTMLElement>();

  function showWitnesses() {
    witnessList?.scrollIntoView();
    witnessList?.focus({ preventScroll: true });
  }
  // Once all above it has its height.
  const toWitnesses = $derived(
    !!answers && !!witnesses.value && router.search.includes('xac-nhan'),
  );
  $effect(() => {
    if (toWitnesses) showWitnesses();
  });

  /** As long as something more comes with each asking. */
  const check = () =>
    checking.run(async () => {
      for (let before = ''; verified.value?.unchecked;) {
        verified.value = await post(`${base}/verdict`);
        const checks = JSON.stringify(verified.value.checks);
        if (checks === before) break;
        before = checks;
      }
      checkedOn = true;
    });

  function take(act: Step['act']) {
    if (act === 'accept' || act === 'return') reviewing = act;
    else if (act === 'check') void check();
    else if (act === 'ask') findings?.find();
    else if (act === 'listen') {
      player?.listen(unheard[0]!.at_ms);
      document.querySelector('main .player')?.scrollIntoView({ block: 'center' });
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
  <WorkHeader
    title={t('dossier.title', { cell: dossier.cell_name })}
    detail={when}
    back="/cap-tren"
    backLabel={t('dossier.back')}
  >
    {#snippet chips()}
      {#if dossier}
        <Chip>
          {#snippet icon()}<Inbox size={18} />{/snippet}
          {t('dossier.received', {
            time: hourOrDay(dossier.received_at, new Date()),
            number: dossier.receipt_number,
          })}
        </Chip>
      {/if}
    {/snippet}
    {#snippet end()}
      {#if dossier}
        <Button small kind="quiet" class="documents" onclick={() => (listing = true)}>
          {#snippet icon()}<FileText size={20} />{/snippet}
          {t('dossier.documents', { n: groupDocuments(dossier.documents).length })}
        </Button>
      {/if}
    {/snippet}
  </WorkHeader>
  <main>
    <section
      class="answers"
      aria-label={t('verdict.region')}
      aria-busy={!answers && !verified.error}
    >
      {#if verified.error}
        <div class="state">
          <Banner urgent title={t('verdict.none', { why: verified.error })} />
          <Button small onclick={verified.reload}>{t('dossier.retry')}</Button>
        </div>
      {:else if answers}
        {#each QUESTIONS as question (question)}
          <AnswerCard {question} answer={withoutNotes(answers[question])}>
            {#if question === 'intact' && verdict?.unchecked && !unrecorded}
              {#if step.act !== 'check' || dossier.state !== 'received'}
                <Button small kind="quiet" busy={checking.busy} onclick={check}>
                  {say('step.check')}
                </Button>
              {/if}
              <ErrorText text={checking.error} />
            {/if}
          </AnswerCard>
        {/each}
      {:else}
        <p class="state" role="status">{t('verdict.waiting')}</p>
      {/if}
    </section>
    <Viewer {base} ask {unrecorded} bind:player>
      {#snippet beside()}
        {#if answers}
          <Votes votes={answers.votes} />
          <Notes notes={notesOf(answers)} />
        {/if}
        {#if addendum || findings?.explained() || findings?.anomalies()}
          <div class="hints">
            {#if addendum}
              <Button
                small
                onclick={() => (reading = { url: addendum.url, name: t('after.kind.addendum') })}
              >
                {t('dossier.addendum')}
              </Button>
            {/if}
            {#if findings?.explained()}
              <Button small onclick={() => findings?.show()}>{t('dossier.explained')}</Button>
            {/if}
            {#if findings?.anomalies()}
              <Button small onclick={() => findings?.show()}>
                {t('dossier.anomalies', { n: findings.anomalies() })}
              </Button>
            {/if}
          </div>
        {/if}
        {#if verdict}<Checks {verdict} />{/if}
      {/snippet}
      <div class="witnesses" bind:this={witnessList} tabindex="-1">
        <Witnesses
          {id}
          list={witnesses}
          onchange={verified.reload}
          reminder={step.act !== 'remind' || dossier.state !== 'received'}
        />
      </div>
      <Findings bind:this={findings} {base} {player} readOnly={dossier.read_only} />
    </Viewer>
    <Signed {base} bind:lacking />
    <Attachments {base} />
    {#if !unrecorded}<RecordingCopy {base} recording={player?.recording ?? null} />{/if}
    <div class="archive"><Archive {base} recording={!!player} /></div>
    {#key dossier.state}<Retention {base} />{/key}
    {#if dossier.access}<AccessLog title={t('access.title')} record={dossier.access} />{/if}
  </main>
  {#if !dossier.read_only}<StepBar
      {dossier}
      {situation}
      {step}
      point={player && unheard[0] ? clock(player.when(unheard[0].at_ms)) : ''}
      busy={checking.busy}
      onact={take}
    >
      {#snippet reminder()}<Remind {id} list={witnesses} primary />{/snippet}
    </StepBar>{/if}
  {#if listing || reading}
    <Dialog
      wide
      title={reading
        ? reading.name
        : t('dossier.documents', { n: groupDocuments(dossier.documents).length })}
      onclose={() => {
        if (reading) reading = null;
        else listing = false;
      }}
    >
      {#if reading}
        <div class="desk"><DocumentView url={reading.url} label={reading.name} /></div>
      {:else}
        <ReportDocuments
          documents={dossier.documents}
          onread={(document, name) => (reading = { url: document.url, name })}
        />
        <Versions {dossier} />
        <TallySheets {base} />
      {/if}
      {#snippet foot()}
        <Button
          onclick={() => {
            if (reading) reading = null;
            else listing = false;
          }}>{t('dossier.close')}</Button
        >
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
  onrefused={witnesses.reload}
  {player}
  onreviewed={(reviewed) => (loaded.value = reviewed)}
/>

<style>
  .answers {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 16px;
    padding: 16px 24px 0;
  }
  .state {
    grid-column: 1 / -1;
    display: grid;
    justify-items: start;
    align-content: start;
    gap: 8px;
    min-height: 160px;
  }
  .witnesses {
    padding: 16px var(--side);
    border-top: 1px solid var(--line);
  }
  .hints {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .archive {
    padding: 0 20px;
  }
  main {
    flex: 1;
    min-width: 0;
  }
  .desk {
    margin: 0 -24px;
    padding: 16px;
    background: var(--sunken);
  }
  @media (max-width: 899px) {
    .answers {
      grid-template-columns: minmax(0, 1fr);
      gap: 8px;
      padding: 12px 12px 0;
    }
  }
</style>
