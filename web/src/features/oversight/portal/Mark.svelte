<!-- One of a row's three answers: its sign, with words unless the answer is plainly good. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import { t } from '$texts/vi/officer';
  import ToneIcon from '$features/verify/ToneIcon.svelte';
  import { QUESTIONS, type Question } from '$features/verify/verdict';
  import { hourOrDay } from './board';
  import type { Row } from './rows';

  let { row, question }: { row: Row; question: Question } = $props();
  const say = texts(desk);
  const { tone, headline, pending } = $derived.by(() => {
    const stored = row.verdict?.answers[QUESTIONS.indexOf(question)];
    if (question === 'witnesses' && row.disputes && stored?.tone !== 'bad')
      return {
        tone: 'doubt' as const,
        headline: t('disputes', { n: row.disputes }),
        pending: false,
      };
    return stored ?? { tone: 'open' as const, headline: say('board.unchecked'), pending: true };
  });
  const count = $derived(/^\d+\/\d+/.exec(headline)?.[0]);
  // A good headline states its reservation, if any, after a comma or a semicolon.
  const plain = $derived(tone === 'good' && !count && !/[,;]/.test(headline));
  const checked = $derived(
    row.verdict && say('board.checked', { time: hourOrDay(row.verdict.checked_at, new Date()) }),
  );
</script>

<span class="mark {tone}" title={checked && `${headline}. ${checked}`}>
  <ToneIcon {tone} {pending} /><span class={{ sr: plain }}>{count ?? headline}</span>
</span>

<style>
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    color: var(--ink-3);
  }
  .good {
    color: var(--ok);
  }
  .doubt {
    color: var(--warn);
    font-weight: 600;
  }
  .bad {
    color: var(--red-ink);
    font-weight: 600;
  }
</style>
