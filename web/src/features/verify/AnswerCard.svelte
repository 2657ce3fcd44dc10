<!-- One of the three answers: a headline, a sentence, and its grounds. A warning is never folded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Answer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { answers } from '$texts/vi/answers';
  import Grounds from './Grounds.svelte';
  import ToneIcon from './ToneIcon.svelte';
  import { warns, type Question } from './verdict';

  interface Props {
    question: Question;
    answer: Answer;
    /** What can be done about it. */
    children?: Snippet;
  }
  let { question, answer, children }: Props = $props();
  const t = texts(answers);
  const rest = $derived(answer.grounds.filter((one) => !answer.sentence.includes(one.sentence)));
  const folded = $derived(rest.filter((one) => !warns(one)));
</script>

<section class="answer tone-{answer.tone}" aria-label={t(question)}>
  <h2>{t(question)}</h2>
  <p class="headline"><ToneIcon tone={answer.tone} size={26} />{answer.headline}</p>
  <p class="sentence">{answer.sentence}</p>
  <Grounds grounds={rest.filter(warns)} />
  {#if folded.length}
    <details>
      <summary>{t('grounds', { n: folded.length })}</summary>
      <Grounds grounds={folded} />
    </details>
  {/if}
  {@render children?.()}
</section>

<style>
  .answer {
    min-width: 0;
    padding: 12px 20px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: 1rem;
    font-weight: 600;
    color: var(--ink-2);
  }
  .headline {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: 1.4375rem;
    font-weight: 700;
    line-height: 1.35;
  }
  .sentence {
    margin-top: 2px;
    font-size: 1.0625rem;
    line-height: 1.4;
  }
  details:last-child:not([open]) {
    margin-bottom: -12px;
  }
  summary {
    padding: 10px 0;
    font-size: 1rem;
    font-weight: 600;
    color: var(--ink-2);
    cursor: pointer;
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
