<!-- For the officer's first step: what the cell argued about, and what it decided, by its dossier. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import { script } from './script';
  import { language, t } from './tour';

  let { sessionId }: { sessionId: string } = $props();

  const base = $derived(`/api/officer/sessions/${sessionId}` as const);
  const verdict = resource(() => get(`${base}/verdict`));
  const voted = resource(() => get(`${base}/resolutions`));
  const vote = $derived(verdict.value?.answers?.votes.at(-1));
  verdict.poll(() => !vote && 5000);

  /** The resolution's last point says who pays. */
  const point = $derived.by(() => {
    const parts = voted.value?.resolutions[0]?.draft.parts ?? [];
    const text = parts.findLast(({ change }) => change !== 'deleted')?.text ?? '';
    return (language === 'en' && script.value?.glosses[text]) || text;
  });
</script>

{#if vote && point}
  <span>
    {t(`outcome.${vote.outcome}`, { approve: vote.in_favour, base: vote.base, point })}
  </span>
{/if}

<style>
  span {
    display: block;
    color: var(--ink-2);
  }
</style>
