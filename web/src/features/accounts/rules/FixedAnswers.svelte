<!-- The questions whose answer no body may change, as one line. The document confirms them too. -->
<script lang="ts">
  import Lock from '@lucide/svelte/icons/lock';
  import { t } from '$texts/vi/rulings';
  import type { Question } from './questions';

  let { questions }: { questions: Question[] } = $props();
</script>

<details>
  <summary><Lock size={18} />{t('questions.fixed', { n: questions.length })}</summary>
  {#each questions as { key, text, rule } (key)}
    <p>{text} <b>{rule.words}</b>. {t('question.source', { source: rule.source })}</p>
  {/each}
</details>

<style>
  details {
    padding: 0 14px;
    box-shadow: -1px -1px var(--line);
    color: var(--ink-2);
    font-size: 1rem;
  }
  summary {
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 52px;
    text-decoration: underline;
    cursor: pointer;
  }
  p {
    padding-bottom: 8px;
  }
</style>
