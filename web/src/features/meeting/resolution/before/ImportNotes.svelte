<!-- Above the editor: what an import asks, what it is unsure of, and what it left out. -->
<script lang="ts">
  import { t } from '$texts/vi/draft-before';
  import DoubtMark from '$features/documents/papers/DoubtMark.svelte';
  import type { EditedText } from '$features/session/draft/editing';
  import ColumnQuestion from './ColumnQuestion.svelte';
  import { WHOLE } from './drafts';
  import { answered, rowIds, type Origin, type Question } from './imported';

  let { origin = $bindable(), text = $bindable() }: { origin: Origin; text: EditedText } = $props();
  const { notes = [], leftOut = [], questions = [], doubts = {} } = $derived(origin);
  const marked = $derived(rowIds(text).flatMap((id) => doubts[id] ?? []).length);
  const unplaced = $derived(doubts[WHOLE] ?? []);

  function answer(question: Question, chosen: number) {
    text = answered(text, question, chosen);
    origin = {
      ...origin,
      questions: questions.map((one) => (one === question ? { ...one, chosen } : one)),
    };
  }
</script>

{#if notes.length || questions.length || marked || unplaced.length}
  <section class="check">
    <h2>{t('check')}</h2>
    {#each questions as question, at (at)}
      <ColumnQuestion {question} tasks={text.tasks} onanswer={(one) => answer(question, one)} />
    {/each}
    <ul>
      {#if marked}<li>{t('marked', { n: marked })}</li>{/if}
      {#each notes as note, at (at)}<li>{note}</li>{/each}
    </ul>
    {#each unplaced as doubt, at (at)}<DoubtMark {doubt} />{/each}
  </section>
{/if}
{#if leftOut.length}
  <section>
    <h2>{t('leftOut')}</h2>
    <p>{t('leftOutWhy')}</p>
    <p class="meta">{leftOut.join('\n').replaceAll(/\s*[\n|][\s|]*/g, ' · ')}</p>
  </section>
{/if}

<style>
  section {
    padding: 12px 18px;
    border-radius: var(--r-card);
    background: var(--sunken);
    font-size: 1rem;
    overflow-wrap: anywhere;
  }
  .check {
    background: var(--warn-tint);
  }
  h2 {
    font-size: 1.125rem;
  }
  li {
    padding-top: 4px;
  }
</style>
