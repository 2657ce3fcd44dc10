<!-- The dialog that accepts or returns a dossier. What is typed is kept when it closes. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import type { Answer, Answers, Dossier } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { answers as words } from '$texts/vi/answers';
  import { t as chapters } from '$texts/vi/chapters';
  import { desk } from '$texts/vi/desk';
  import { joinSections, type Section } from '$features/documents/issuing/sections';
  import Sections from '$features/documents/issuing/Sections.svelte';
  import type { Player } from '$features/recordings/playback/player.svelte';
  import { openDeadline } from '$features/recordings/playback/points';
  import { concernsOf } from '$features/verify/verdict';
  import type { Findings } from './findings.svelte';

  interface Props {
    base: DossierUrl;
    sha256: string;
    reviewing: 'accept' | 'return' | null;
    answers: Answers | null;
    /** How far the check of the recording's files has come, while it runs. */
    progress: { files: number; files_checked: number } | null;
    /** How many are open. */
    disputes: number;
    /** The signed documents that have not come, as a sentence. */
    lacking: string;
    findings: Findings;
    /** How many key moments the officer has not heard. */
    unheard: number;
    player: Player | null;
    /** A dispute may have come meanwhile. */
    onrefused: () => void;
    onreviewed: (dossier: Dossier) => void;
  }
  let {
    base,
    sha256,
    reviewing = $bindable(),
    answers,
    progress,
    disputes,
    lacking,
    findings,
    unheard,
    onrefused,
    player,
    onreviewed,
  }: Props = $props();
  const t = texts(desk);
  const say = texts(words);
  let note = $state('');
  let sections = $state<Section[]>([]);
  /** Holds the number of disputes that the officer has ticked. */
  let despite = $state<string[]>([]);
  let wasSubmittedEmpty = $state(false);
  const accept = $derived(reviewing === 'accept');
  const verb = $derived(accept ? t('dossier.accept') : t('dossier.return'));
  const concerns = $derived(accept ? concernsOf(answers) : []);
  const isUnchecked = $derived(accept && !answers);
  const lateUntil = $derived(accept && player && openDeadline(player.recording, Date.now()));
  const written = $derived(joinSections(note, accept ? [] : sections));
  const lacksReason = $derived(!accept && written.length < 3);

  /** The verdict's count of files is older than the running check. */
  function sentenceOf({ sentence, grounds }: Answer): string {
    const filesLeft = grounds.find(({ code }) => code === 'files_left');
    if (!progress || sentence !== filesLeft?.sentence) return sentence;
    return say('check.progress', { done: progress.files_checked, all: progress.files });
  }

  async function review() {
    wasSubmittedEmpty = lacksReason;
    if (lacksReason) return;
    const open_disputes = despite.includes(`${disputes}`) ? disputes : 0;
    try {
      onreviewed(await post(`${base}/review`, { sha256, accept, note: written, open_disputes }));
    } catch (error) {
      onrefused();
      throw error;
    }
    sections = [];
    reviewing = null;
    note = '';
  }

  keepUnsent(
    () => `review/${sha256}`,
    () => ({ note, sections }),
    (kept) => ({ note, sections } = kept),
  );
</script>

<Unsaved when={() => !!joinSections(note, sections)} />

{#if reviewing}
  <FormDialog
    title={verb}
    act={concerns.length || isUnchecked ? t('dossier.accept.still') : verb}
    cancel={t('dossier.cancel')}
    onact={review}
    onclose={() => (reviewing = null)}
  >
    {#if answers && concerns.length}
      <ul>
        {#each concerns as question (question)}
          <li>
            <b>{say(`short.${question}`)}: {answers[question].headline}</b>
            {sentenceOf(answers[question])}
          </li>
        {/each}
      </ul>
    {/if}
    {#if isUnchecked}<Banner title={say('step.wait.line')} />{/if}
    {#if accept && unheard}<Banner title={chapters('unheard', { n: unheard })} />{/if}
    {#if accept && findings.unansweredWarning}<Banner title={findings.unansweredWarning} />{/if}
    {#if findings.hasDraft}<Banner title={t('dossier.finding.unsent')} />{/if}
    {#if accept && disputes}
      <Checkboxes
        label={say('disputes.open', { n: disputes })}
        options={[{ value: `${disputes}`, label: t('dossier.disputes.still') }]}
        bind:chosen={despite}
      />
    {/if}
    <Field
      label={accept ? t('dossier.note.accept') : t('dossier.note')}
      hint={t('dossier.note.help')}
      bind:value={note}
      rows={4}
      maxlength={2000}
      error={wasSubmittedEmpty && lacksReason ? t('dossier.note.missing') : ''}
    />
    {#if player}
      {const time = $derived(clock(player.when(player.at)))}
      <Button small kind="quiet" onclick={() => (note = `${note}${note ? '\n' : ''}${time}: `)}>
        {t('dossier.note.at', { time })}
      </Button>
    {/if}
    {#if !accept}<Sections bind:sections />{:else if lacking}<Banner title={lacking} />{/if}
    {#if lateUntil}<Banner title={t('dossier.points.late', { time: clock(lateUntil) })} />{/if}
  </FormDialog>
{/if}

<style>
  ul {
    display: grid;
    gap: 8px;
    padding: 12px 16px;
    border-left: 4px solid var(--warn);
    background: var(--warn-tint);
  }
  b {
    display: block;
  }
</style>
