<!-- The legal questions that one document answers. It confirms no other rule. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { RulesInForce, RulingBody } from '$lib/api/types';
  import { inEnglish } from '$lib/i18n/language';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import Printed from '$lib/ui/Printed.svelte';
  import { forRecord, t } from '$texts/vi/rulings';
  import StepUp from '../identity/StepUp.svelte';
  import FixedAnswers from './FixedAnswers.svelte';
  import PaperFields from './PaperFields.svelte';
  import {
    answerInWords,
    citation,
    countQuestions,
    isFixed,
    questionsOf,
    type Paper,
    type Question,
  } from './questions';
  import RuleQuestion from './RuleQuestion.svelte';
  import { METHOD_RULE } from './secret-ruling';
  import SecretLimits from './SecretLimits.svelte';

  interface Props {
    rules: RulesInForce;
    /** The answers that were chosen and not yet recorded, by rule. */
    answers: Record<string, string>;
    paper: Paper;
    /** An officer's: the document is their own body's, and always binds. */
    ownDocument?: boolean;
    loadVietnamese: () => Promise<RulesInForce>;
    enter: (ruling: RulingBody) => Promise<unknown>;
  }
  let {
    rules,
    answers = $bindable(),
    paper = $bindable(),
    ownDocument = false,
    loadVietnamese,
    enter,
  }: Props = $props();
  const action = new Action({ stepUp: true });
  const questions = $derived(questionsOf(rules));
  const fixed = $derived(questions.filter(isFixed));
  const count = $derived(countQuestions(questions));
  /** The draft decision is always Vietnamese. Its words are loaded again after each ruling. */
  const vietnamese = resource(() => (inEnglish ? (void rules, loadVietnamese()) : null), {
    clear: true,
  });
  const printed = $derived(inEnglish ? vietnamese.value : rules);
  const answerTo = ({ key, rule }: Question) => answers[key] ?? rule.value;
  const changed = $derived(questions.filter((row) => answerTo(row) !== row.rule.value).length);
  let binding = $state(true);
  let tried = $state(false);
  let recorded = $state('');
  let documentCard: HTMLElement | undefined;

  async function confirm() {
    const cited = citation(paper);
    tried = true;
    if (cited) {
      const settings = questions.map((row) => ({ key: row.key, value: answerTo(row) }));
      const ruling = { ...cited, settings, binding: binding && rules.can_bind };
      await action.run(async () => {
        await enter(ruling);
        [answers, recorded, tried] = [{}, cited.number, false];
        paper = { issuer: cited.issuer, number: '', date: '', since: '' };
      });
    }
    await tick();
    if (tried) documentCard?.scrollIntoView({ block: 'center' });
  }
</script>

<section>
  <ol>
    {#each questions.filter((question) => !isFixed(question)) as question, index (question.key)}
      <RuleQuestion
        {question}
        number={index + 1}
        value={answerTo(question)}
        onanswer={(value: string) => (answers = { ...answers, [question.key]: value })}
      />
    {/each}
    {#if fixed.length}<li><FixedAnswers questions={fixed} /></li>{/if}
  </ol>
</section>
{#if answers[METHOD_RULE] === 'true'}<SecretLimits />{/if}
<section class="document" bind:this={documentCard}>
  <div>
    <h3>{t('questions.document', { n: count })}</h3>
    {#if ownDocument}
      <p class="meta">{t('questions.issuer', { body: paper.issuer })}</p>
    {:else if rules.can_bind}
      <label><input type="checkbox" bind:checked={binding} />{t('below.binding')}</label>
    {/if}
    <ErrorText text={action.error || vietnamese.error} />
  </div>
  <PaperFields bind:paper {tried} compact withIssuer={!ownDocument} />
</section>
<NextStepBar
  brief={!recorded}
  title={recorded && !changed
    ? t('questions.recorded', { number: recorded })
    : t('questions.summary', { kept: count - changed, changed })}
  detail={t(ownDocument ? 'questions.once' : 'questions.scope')}
>
  {#snippet others()}{#if printed}<Button onclick={() => print()}>
        {t('questions.print')}
      </Button>{/if}{/snippet}
  {#snippet step()}
    <Button kind="primary" busy={action.busy} onclick={confirm}>
      {t('questions.confirm', { n: count })}
    </Button>
  {/snippet}
</NextStepBar>
{#if action.awaitingStepUp}<StepUp {action} />{/if}
{#if printed}
  <Printed>
    <p>{paper.issuer}</p>
    <h2>{forRecord('questions.draft')}</h2>
    {#each questionsOf(printed) as question, index (question.key)}
      {const answer = $derived(
        answerInWords(question, answerTo(question), forRecord('question.none')),
      )}
      <p>{index + 1}. {question.text} <b>{answer}</b></p>
    {/each}
    {#if ownDocument || (binding && rules.can_bind)}<p>{forRecord('binding')}</p>{/if}
    {#if questions.some((row) => row.key === METHOD_RULE && answerTo(row) === 'true')}
      <SecretLimits printed />
    {/if}
  </Printed>
{/if}

<style>
  section {
    display: flex;
    flex: none;
    flex-direction: column;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  h3 {
    font-size: 1.0625rem;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(max(28rem, 40%), 100%), 1fr));
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: grid;
  }
  .meta {
    margin: 0;
  }
  .document {
    flex-flow: row wrap;
    align-items: center;
    gap: 4px 16px;
    padding: 6px 14px 8px;
  }
  .document > div {
    flex: 1 1 20rem;
  }
  label {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 48px;
    font-size: 1rem;
  }
  input {
    flex: none;
    width: 24px;
    height: 24px;
    accent-color: var(--ink);
  }
  p {
    margin: 8pt 0;
  }
</style>
