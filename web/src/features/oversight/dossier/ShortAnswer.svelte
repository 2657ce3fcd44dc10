<!-- One of the three answers in two lines. Its grounds unfold over the page. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import type { Snippet } from 'svelte';
  import type { Answer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { answers } from '$texts/vi/answers';
  import Grounds from '$features/verify/Grounds.svelte';
  import ToneIcon from '$features/verify/ToneIcon.svelte';
  import { warns, type Question } from '$features/verify/verdict';
  import { shortSentence } from './summary';

  interface Props {
    question: Question;
    answer: Answer;
    /** The question whose grounds are unfolded. */
    unfolded: Question | null;
    /** Follows the headline. */
    status?: Snippet;
    /** Stands above the grounds. */
    children?: Snippet;
  }
  let { question, answer, unfolded = $bindable(), status, children }: Props = $props();
  const t = texts(answers);
  const open = $derived(unfolded === question);
  const sentence = $derived(shortSentence(answer));
  /** What the full answer says beyond its short sentence and its grounds. */
  const rest = $derived(
    [...answer.grounds, { sentence }]
      .reduce((text, shown) => text.replace(shown.sentence, ''), answer.sentence)
      .trim(),
  );
</script>

<section class="answer tone-{answer.tone}" aria-label={t(question)}>
  <button aria-expanded={open} onclick={() => (unfolded = open ? null : question)}>
    <ToneIcon tone={answer.tone} size={26} />
    <span class="words">
      {t(question)}
      <b class="headline">{answer.headline}</b>
      {@render status?.()}
      <span class="sentence">{sentence}</span>
    </span>
    <ChevronDown size={20} />
  </button>
  {#if open}
    <!-- Long grounds scroll with the keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="grounds" tabindex="0">
      {@render children?.()}
      {#if rest && !warns(answer)}<p>{rest}</p>{/if}
      <Grounds grounds={answer.grounds} />
    </div>
  {/if}
</section>

<style>
  .answer {
    position: relative;
    min-width: 0;
    background: var(--surface);
    font-size: 1rem;
    line-height: 1.35;
  }
  button {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    min-height: 64px;
    padding: 6px 12px 6px 14px;
    border: 0;
    background: none;
    text-align: left;
    outline-offset: -3px;
  }
  .words {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .headline {
    display: inline-block;
    font-size: 1.125rem;
    font-weight: 700;
  }
  .sentence {
    display: block;
    color: var(--ink-2);
  }
  .tone-good .headline {
    color: var(--ok);
  }
  .tone-doubt {
    background: var(--warn-tint);
  }
  .tone-doubt .headline {
    color: var(--warn);
  }
  .tone-bad {
    box-shadow: inset 0 0 0 2px var(--red-ink);
  }
  .tone-bad .headline {
    color: var(--red-ink);
  }
  .grounds {
    display: grid;
    gap: 8px;
    padding: 12px 16px;
  }
  @media (max-width: 599px) {
    button {
      gap: 6px;
      padding-inline: 8px 4px;
    }
    .headline {
      font-size: 1rem;
    }
  }
  @media (min-width: 900px) {
    button {
      height: 100%;
    }
    .grounds {
      position: absolute;
      inset: calc(100% + 4px) 0 auto;
      z-index: 6;
      max-height: 62vh;
      overflow-y: auto;
      border: 1px solid var(--line-mid);
      border-radius: var(--r-card);
      background: var(--surface);
      box-shadow: var(--shadow-float);
    }
  }
</style>
