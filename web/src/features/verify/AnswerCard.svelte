<!-- One of the three answers: a headline, a sentence, its facts, and its grounds in a fold. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Answer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Technical from '$lib/ui/Technical.svelte';
  import { answers } from '$texts/vi/answers';
  import Grounds from './Grounds.svelte';
  import ToneIcon from './ToneIcon.svelte';
  import { splitGrounds, type Question } from './verdict';

  interface Props {
    question: Question;
    answer: Answer;
    /** What can be done about it. */
    children?: Snippet;
    /** Stands in the fold. */
    details?: Snippet;
    /** Replaces the fold, where the details need more room than the card has. */
    fold?: Snippet;
  }
  let { question, answer, children, details, fold }: Props = $props();
  const t = texts(answers);
  const { shown, folded } = $derived(splitGrounds(answer));
</script>

<section class="answer tone-{answer.tone}" aria-label={t(question)}>
  <header>
    <ToneIcon tone={answer.tone} pending={answer.pending} size={26} />
    <div>
      <h2>{t(question)}</h2>
      <b class="headline">{answer.headline}</b>
      <p class="sentence">{answer.sentence}</p>
    </div>
  </header>
  <Grounds grounds={shown} />
  {#if answer.facts.length}
    <dl>
      {#each answer.facts as { label, value }, i (i)}
        <div>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      {/each}
    </dl>
  {/if}
  {#if fold}
    {@render fold()}
  {:else if folded.length || details}
    <Technical>{@render details?.()}<Grounds grounds={folded} /></Technical>
  {/if}
  {@render children?.()}
</section>

<style>
  .answer {
    min-width: 0;
    padding: 10px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    font-size: 1rem;
    line-height: 1.4;
    overflow-wrap: anywhere;
  }
  .answer > :global(:is(details:not([open]), .disclosure):last-child) {
    margin-bottom: -10px;
  }
  header {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  h2 {
    display: inline;
    font-size: 1rem;
    font-weight: 400;
  }
  .headline {
    display: inline-block;
    font-size: 1.1875rem;
    font-weight: 700;
  }
  .sentence,
  dt {
    color: var(--ink-2);
  }
  dl {
    margin: 8px 0 0;
    padding-top: 6px;
    border-top: 1px solid var(--line);
  }
  dl div {
    display: flex;
    flex-wrap: wrap;
    column-gap: 12px;
    padding: 2px 0;
  }
  dd {
    margin: 0 0 0 auto;
    text-align: right;
  }
  .tone-good .headline {
    color: var(--ok);
  }
  .tone-doubt {
    border-color: var(--warn);
    box-shadow: inset 0 0 0 1px var(--warn);
    background: var(--warn-tint);
  }
  .tone-doubt .headline {
    color: var(--warn);
  }
  .tone-bad {
    border-color: var(--red-ink);
    box-shadow: inset 0 0 0 2px var(--red-ink);
  }
  .tone-bad .headline {
    color: var(--red-ink);
  }
</style>
