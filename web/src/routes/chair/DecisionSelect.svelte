<!-- Which kind of decision: the rules in force say what each needs, and the words propose one. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { KindProposed } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { decisions, t } from '$texts/vi/chair';
  import { thresholds } from './thresholds.svelte';

  interface Props {
    value: string;
    /** What is to be voted on. */
    text?: string;
    /** Secret kinds are offered too: there is a room for their papers. */
    paper?: boolean;
  }
  let { value = $bindable(), text = '', paper = false }: Props = $props();
  thresholds.load();

  const needs = (threshold: string) =>
    threshold === 'at_least_two_thirds' ? t('agenda.two_thirds') : t('agenda.half');
  const offered = $derived(
    thresholds.decisions
      .filter((decision) => paper || !decision.secret || decision.kind === value)
      .map((decision) => ({
        value: decision.kind,
        label: t(decision.secret ? 'decision.secret' : 'decision.needs', {
          name: decisions[decision.kind] ?? decision.note,
          needs: needs(decision.threshold),
        }),
      })),
  );
  const options = $derived(
    offered.length ? offered : [{ value, label: decisions[value] ?? value }],
  );
  const chosen = $derived(thresholds.of(value));

  const PAUSE_MS = 500;
  let proposed = $state.raw<KindProposed | null>(null);
  $effect(() => {
    const asked = text;
    // Without an answer nothing is proposed here; the law looks at the words all the same.
    const ask = async () => {
      const found = await post<KindProposed>('/api/decision-kind', { text: asked }).catch(
        () => null,
      );
      if (asked === text) proposed = found;
    };
    const pause = setTimeout(ask, PAUSE_MS);
    return () => clearTimeout(pause);
  });
</script>

<Select
  label={t('ask.decision')}
  bind:value
  {options}
  hint={chosen ? chosen.note + (chosen.uncertain ? ` ${t('decision.uncertain')}` : '') : ''}
/>
{#if proposed?.decision && proposed.decision !== value}
  {@const { decision, words } = proposed}
  {@const name = decisions[decision] ?? ''}
  <div role="status">
    <p>
      {t('decision.proposed', { words, name })}
      {#if thresholds.of(decision)?.secret}{t('decision.paper')}{/if}
    </p>
    {#if offered.some((one) => one.value === decision)}
      <Button small onclick={() => (value = decision)}>{t('decision.take', { name })}</Button>
    {/if}
  </div>
{/if}

<style>
  p {
    padding-bottom: 4px;
    color: var(--warn);
  }
</style>
