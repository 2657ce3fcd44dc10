<!-- Every check behind the answers, folded. What is wrong stands in the answers, never only here. -->
<script lang="ts">
  import type { Verdict } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import Technical from '$lib/ui/Technical.svelte';
  import { answers } from '$texts/vi/answers';
  import Grounds from './Grounds.svelte';

  let { verdict }: { verdict: Verdict } = $props();
  const t = texts(answers);
  const TONES = { ok: 'good', note: 'info', unchecked: 'open', erased: 'open' } as const;
  const grounds = $derived(
    verdict.checks.map((check) => ({
      tone: TONES[check.level as keyof typeof TONES] ?? ('bad' as const),
      sentence: String(check.sentence),
    })),
  );
</script>

<div>
  <Technical>
    <p>{t('checked', { time: clock(verdict.checked_at) })}</p>
    <Grounds {grounds} />
  </Technical>
</div>

<style>
  div {
    padding: 0 20px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  div :global(details[open]) {
    padding-bottom: 12px;
  }
</style>
