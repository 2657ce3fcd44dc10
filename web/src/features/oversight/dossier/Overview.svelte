<!-- The dossier's first tab: the three answers, the one list, and a round's party groups. -->
<script lang="ts">
  import type { DossierUrl } from '$lib/api/routes';
  import type {
    Dossier,
    DossierDocument,
    Verdict,
    VoteWitnesses,
    Witnesses as WitnessList,
  } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { Resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import { desk } from '$texts/vi/desk';
  import { dispatches } from '$texts/vi/dispatches';
  import Sittings from '$features/session/Sittings.svelte';
  import Grounds from '$features/verify/Grounds.svelte';
  import { splitGrounds } from '$features/verify/verdict';
  import { membersToCall } from '../confirmations/calls';
  import Witnesses from '../confirmations/Witnesses.svelte';
  import ThreadList from '../dispatches/ThreadList.svelte';
  import { hallPage } from '../enrolment/enrolments';
  import Answers from './Answers.svelte';
  import { groupDocuments } from './documents';
  import type { Findings } from './findings.svelte';
  import type { Section, Tab } from './places';
  import Points from './Points.svelte';
  import RoundSummary from './RoundSummary.svelte';
  import Votes from './Votes.svelte';

  interface Props {
    id: string;
    dossier: Dossier;
    verified: Resource<Verdict>;
    witnesses: Resource<WitnessList>;
    findings: Findings;
    section: Section | null;
    /** The bar shows another step than the reminder. */
    offersReminder: boolean;
    onfold: (place: Tab | Section) => void;
    oncall: () => void;
    onplay?: (at: string) => void;
    onplayvote?: (vote: VoteWitnesses) => void;
    onread: (document: DossierDocument, name: string) => void;
  }
  let {
    id,
    dossier,
    verified,
    witnesses,
    findings,
    section,
    offersReminder,
    onfold,
    oncall,
    onplay,
    onplayvote,
    onread,
  }: Props = $props();
  const t = texts(desk);
  const dispatchText = texts(dispatches);
  const base: DossierUrl = $derived(`/api/officer/sessions/${id}` as const);
  const answers = $derived(verified.value?.answers ?? null);
  const hall = $derived(
    witnesses.value && !witnesses.value.read_only
      ? hallPage(dossier.peer_id, witnesses.value.cell_id)
      : '',
  );
  const toCall = $derived(witnesses.value ? membersToCall(witnesses.value, answers) : []);
  const addendum = $derived(
    groupDocuments(dossier.documents).find(({ kind }) => kind === 'addendum')?.page,
  );
  const showsVotes = $derived(section === 'bieu-quyet' || section === 'xac-nhan');
  const otherThreads = $derived(findings.placed.others);
</script>

{#if dossier.sittings}<Sittings sittings={dossier.sittings} current={id} base="/ho-so" />{/if}
<Answers
  {base}
  {verified}
  {hall}
  bind:showsVotes={() => showsVotes, (shows) => onfold(shows ? 'bieu-quyet' : 'tong-quan')}
/>
{#if showsVotes}
  <div class="card" id="bieu-quyet" tabindex="-1">
    {#if answers}
      <Votes votes={answers.votes} known={answers.votes_known} onplay={onplayvote} />
    {/if}
    <div class="witnesses">
      <Witnesses
        {id}
        {hall}
        {toCall}
        list={witnesses}
        onchange={verified.reload}
        reminder={offersReminder}
      />
      {#if answers}
        <Technical><Grounds grounds={splitGrounds(answers.witnesses).folded} /></Technical>
      {/if}
    </div>
  </div>
{/if}
{#if answers || verified.error}
  <div class="findings" id="nhan-xet" tabindex="-1">
    <Points {base} {dossier} points={answers?.points ?? null} {findings} {toCall} {onplay} {oncall}>
      {#if addendum}
        <Button small onclick={() => onread(addendum, t('after.kind.addendum'))}>
          {t('dossier.addendum')}
        </Button>
      {/if}
      {#if !dossier.read_only}
        <Button small kind="quiet" onclick={() => findings.write(null)}>
          {dispatchText('find.other')}
        </Button>
        <!-- After a decision, the bar offers it. -->
        {#if dossier.state === 'received' && findings.threads.length}
          <Button small onclick={() => findings.conclude()}>{dispatchText('conclude')}</Button>
        {/if}
      {/if}
    </Points>
    <ErrorText text={findings.error} />
    {#if otherThreads.length}
      <section class="card threads" aria-label={dispatchText('findings')}>
        <ThreadList threads={otherThreads} />
      </section>
    {/if}
  </div>
{/if}
{#if dossier.in_round && !dossier.round_withheld}
  <div class="card" id="cac-to" tabindex="-1"><RoundSummary {id} officer /></div>
{/if}

<style>
  .card {
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .findings {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .threads {
    padding: 0 16px;
  }
  .witnesses {
    padding: 16px var(--side) 4px;
    border-top: 1px solid var(--line);
  }
</style>
