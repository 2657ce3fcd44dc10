<!-- The officer's page of one dossier: playback, verdict, documents, acceptance or return. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import FileText from '@lucide/svelte/icons/file-text';
  import Inbox from '@lucide/svelte/icons/inbox';
  import Play from '@lucide/svelte/icons/play';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { get, post } from '$lib/api/client';
  import type { Verdict } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/me.svelte';
  import { resource } from '$lib/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import { access } from '$texts/vi/access';
  import { desk } from '$texts/vi/desk';
  import Retention from '../retention/Retention.svelte';
  import { joinSections, type Section } from '../issuing/sections';
  import Sections from '../issuing/Sections.svelte';
  import Attachments from '../archive/Attachments.svelte';
  import Signed from '../issuing/Signed.svelte';
  import Archive from '../archive/Archive.svelte';
  import AccessRequest from '../officer/AccessRequest.svelte';
  import { hourOrDay } from '../officer/board';
  import Findings from '../officer/Findings.svelte';
  import type { Player } from './player.svelte';
  import AccessLog from './AccessLog.svelte';
  import RecordingCopy from './RecordingCopy.svelte';
  import { groupDocuments } from './documents';
  import { pointsOf } from './points';
  import ReportDocuments from './ReportDocuments.svelte';
  import { doubtOf } from './verdict';
  import TallySheets from '../paper-ballot/TallySheets.svelte';
  import Versions from './Versions.svelte';
  import Viewer from './Viewer.svelte';

  let { id }: { id: string } = $props();
  const t = texts(desk);
  const asks = texts(access);
  const base = $derived(`/api/officer/sessions/${id}` as const);
  let asking = $state(false);
  /** The officer has asked to see the dossier. */
  let asked = $state(false);
  let player = $state.raw<Player | null>(null);
  let verdict = $state.raw<Verdict | null>(null);
  let reading = $state.raw<{ url: string; name: string } | null>(null);
  let findings = $state<Findings>();
  let listing = $state(false);
  let reviewing = $state<'accept' | 'return' | null>(null);
  let note = $state('');
  let sections = $state<Section[]>([]);
  let lacking = $state('');
  let missing = $state('');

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
  /** Then reading why, or returning the report, comes before accepting it. */
  const doubt = $derived(doubtOf(verdict));
  const unheard = $derived(
    player ? pointsOf(player.recording).filter((mark) => !player?.heard.has(mark.at_ms)) : [],
  );
  const left = $derived(unheard.length);
  const timeOf = (playing: Player, ms: number) =>
    clock(new Date(Date.parse(playing.recording.started_at) + ms));
  /** What the cell reported is read before its recording is opened: first its answer to a return. */
  const reported = $derived(
    groupDocuments(dossier?.documents ?? []).filter(
      (paper) => paper.page && ['addendum', 'report'].includes(paper.kind),
    ),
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

  /** By whom and when, then what they wrote. */
  const judged = $derived(
    [
      dossier?.reviewed_by && dossier.reviewed_at
        ? t('dossier.reviewed', {
            name: dossier.reviewed_by,
            time: clock(dossier.reviewed_at),
            day: day(dossier.reviewed_at),
          })
        : '',
      dossier?.review_note,
    ]
      .filter(Boolean)
      .join(' '),
  );

  function toVerdict() {
    const region = document.querySelector<HTMLElement>('main .verdict');
    region?.scrollIntoView({ block: 'center' });
    region?.focus({ preventScroll: true });
  }

  async function review() {
    const accept = reviewing === 'accept';
    const written = joinSections(note, accept ? [] : sections);
    missing = !accept && written.length < 3 ? t('dossier.note.missing') : '';
    if (missing || !dossier) return;
    const { sha256 } = dossier;
    loaded.value = await post(`${base}/review`, { sha256, accept, note: written });
    sections = [];
    reviewing = null;
    note = '';
  }
</script>

<Unsaved when={() => !!joinSections(note, sections)} />

{#snippet giveBack(kind?: 'primary')}
  <Button {kind} onclick={() => (reviewing = 'return')}>
    {#snippet icon()}<Undo size={22} />{/snippet}
    {t('dossier.return')}
  </Button>
{/snippet}
{#snippet accept(kind?: 'primary')}
  <Button {kind} onclick={() => (reviewing = 'accept')}>
    {#snippet icon()}<Check size={22} />{/snippet}
    {t('dossier.accept')}
  </Button>
{/snippet}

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
    who={self.me?.name ?? ''}
    role={self.installation?.name ?? ''}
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
        <Button small kind="quiet" onclick={() => (listing = true)}>
          {#snippet icon()}<FileText size={20} />{/snippet}
          {t('dossier.documents', { n: groupDocuments(dossier.documents).length })}
        </Button>
      {/if}
    {/snippet}
  </WorkHeader>
  <main>
    <Viewer {base} ask {unrecorded} bind:player bind:verdict>
      {#snippet first()}
        {#if findings?.anomalies()}
          <div class="anomalies">
            <Button small onclick={() => findings?.show()}>
              {t('dossier.anomalies', { n: findings.anomalies() })}
            </Button>
          </div>
        {/if}
      {/snippet}
      {#snippet before()}
        {#each reported as paper (paper.kind)}
          <div class="report">
            <DocumentView
              url={paper.page!.url}
              label={lookUp(desk, `after.kind.${paper.kind}`) ?? ''}
            />
          </div>
        {/each}
      {/snippet}
      <Findings bind:this={findings} {base} {player} />
    </Viewer>
    <Signed {base} bind:lacking />
    <Attachments {base} />
    {#if !unrecorded}<RecordingCopy {base} recording={player?.recording ?? null} />{/if}
    <div class="archive"><Archive {base} recording={!!player} /></div>
    {#key dossier.state}<Retention {base} />{/key}
    {#if dossier.access}<AccessLog title={t('access.title')} record={dossier.access} />{/if}
  </main>
  {#if dossier.state === 'received'}
    <NextStepBar
      brief
      label={t('dossier.step')}
      title={doubt ? t(`verdict.${doubt.word}`) : t('dossier.review')}
      detail={doubt
        ? doubt.sentences[0]
        : left
          ? t('dossier.review.left', { n: left })
          : t('dossier.review.line')}
    >
      {#snippet others()}
        {#if doubt?.word !== 'broken'}{@render giveBack()}{/if}
        {#if doubt || !verdict || !player || left}{@render accept()}{/if}
      {/snippet}
      {#snippet step()}
        {#if doubt?.word === 'broken'}{@render giveBack('primary')}
        {:else if doubt}
          <Button kind="primary" onclick={toVerdict}>{t('dossier.see_verdict')}</Button>
        {:else if player && unheard[0]}
          {@const point = unheard[0].at_ms}
          <Button kind="primary" onclick={() => player?.listen(point)}>
            {#snippet icon()}<Play size={22} />{/snippet}
            {t('dossier.next_point', { time: timeOf(player, point) })}
          </Button>
        {:else if player && verdict}{@render accept('primary')}{/if}
      {/snippet}
    </NextStepBar>
  {:else}
    <NextStepBar
      label={t('dossier.step')}
      title={dossier.state === 'accepted' ? t('dossier.accepted') : t('dossier.returned')}
      detail={judged}
    />
  {/if}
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
  {#if reviewing}
    {@const verb = reviewing === 'accept' ? t('dossier.accept') : t('dossier.return')}
    <FormDialog
      title={verb}
      act={reviewing === 'accept' && doubt ? t('dossier.accept.still') : verb}
      cancel={t('dossier.cancel')}
      onact={review}
      onclose={() => (reviewing = null)}
    >
      {#if reviewing === 'accept' && doubt}
        <div class="doubt">
          <b>{t(`verdict.${doubt.word}`)}</b>
          <ul>
            {#each doubt.sentences.slice(0, 3) as sentence, i (i)}<li>{sentence}</li>{/each}
          </ul>
          {#if doubt.sentences.length > 3}
            <p>{t('dossier.doubt.more', { n: doubt.sentences.length - 3 })}</p>
          {/if}
        </div>
      {/if}
      <Field
        label={reviewing === 'accept' ? t('dossier.note.accept') : t('dossier.note')}
        hint={reviewing === 'accept' ? '' : t('dossier.note.help')}
        bind:value={note}
        rows={4}
        maxlength={2000}
        error={missing}
      />
      {#if player}
        {@const time = timeOf(player, player.at)}
        <Button small kind="quiet" onclick={() => (note = `${note}${note ? '\n' : ''}${time}: `)}>
          {t('dossier.note.at', { time })}
        </Button>
      {/if}
      {#if reviewing === 'return'}<Sections bind:sections />{:else if lacking}<Banner
          title={lacking}
        />{/if}
    </FormDialog>
  {/if}
{/if}

<style>
  .anomalies {
    padding: 8px 16px;
    background: var(--warn-tint);
  }
  .archive {
    padding: 0 20px;
  }
  main {
    flex: 1;
    min-width: 0;
  }
  .report:last-child {
    min-height: 100%;
  }
  .report {
    padding: 16px;
    background: var(--sunken);
  }
  .doubt {
    padding: 12px 16px;
    border-left: 4px solid var(--warn);
    background: var(--warn-tint);
  }
  .doubt li {
    margin-top: 6px;
  }
  .desk {
    margin: 0 -24px;
    padding: 16px;
    background: var(--sunken);
  }
</style>
