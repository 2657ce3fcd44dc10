<!-- The select for a decision's kind, with what each needs and the kind that the motion's text
     suggests. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { SessionView } from '$lib/api/types';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { decisions, t } from '$texts/vi/chair';
  import { METHOD_RULE } from '$features/accounts/rules/secret-ruling';
  import { thresholds } from '$features/accounts/rules/thresholds.svelte';

  interface Props {
    value: string;
    /** What is to be voted on. */
    text?: string;
    /** Of a draft. Secret kinds are then offered too, if there is a room or a ruling. */
    mode?: SessionView['mode'];
  }
  let { value = $bindable(), text = '', mode }: Props = $props();
  thresholds.load();
  const secret = $derived(
    !!mode && (mode !== 'online' || thresholds.valueOf(METHOD_RULE) === 'true'),
  );

  const needs = (threshold: string) =>
    threshold === 'at_least_two_thirds' ? t('agenda.two_thirds') : t('agenda.half');
  const offered = $derived(
    thresholds.decisions
      .filter((decision) => secret || !decision.secret || decision.kind === value)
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
  /** The text once typing has paused. */
  let settled = $state<string | null>(null);
  const proposal = resource(() =>
    settled === null ? null : post('/api/decision-kind', { text: settled }),
  );
  // Without a response nothing is proposed here; the server checks the text all the same.
  const proposed = $derived(proposal.error ? null : proposal.value);
  $effect(() => {
    const typed = text;
    const pause = setTimeout(() => (settled = typed), PAUSE_MS);
    return () => clearTimeout(pause);
  });
</script>

<Select
  label={t('ask.decision')}
  bind:value
  {options}
  hint={chosen ? chosen.note + (chosen.uncertain ? ` ${t('decision.uncertain')}` : '') : ''}
/>
{#if mode === 'online' && secret && chosen?.secret}
  <p class={{ needs: self.installation?.witness }} role="status">
    {t(self.installation?.witness ? 'decision.devices' : 'decision.devices.alone')}
  </p>
{/if}
<ErrorText text={thresholds.error || proposal.outage} />
{#if proposed?.decision && proposed.decision !== value}
  {const decision = $derived(proposed.decision)}
  {const words = $derived(proposed.words)}
  {const name = $derived(decisions[decision] ?? '')}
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
  .needs {
    font-size: 1rem;
    color: var(--ink-2);
  }
</style>
