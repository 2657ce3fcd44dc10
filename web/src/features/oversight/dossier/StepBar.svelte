<!-- The dossier's bottom bar: the one next step, and beside it returning and accepting. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Dossier } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { answers } from '$texts/vi/answers';
  import { desk } from '$texts/vi/desk';
  import type { Situation, Step } from '$features/verify/verdict';

  interface Props {
    dossier: Dossier;
    situation: Situation;
    step: Step;
    /** The time of the next point to listen to. */
    point: string;
    busy: boolean;
    onact: (act: Step['act']) => void;
    reminder: Snippet;
  }
  let { dossier, situation, step: next, point, busy, onact, reminder }: Props = $props();
  const t = texts(desk);
  const say = texts(answers);
  const waits = $derived(dossier.state === 'received');
  const act = $derived(next.act);

  const title = $derived.by(() => {
    if ('about' in next)
      return `${say(`short.${next.about}`)}: ${situation.answers?.[next.about].headline}`;
    if (act === 'disputes') return say('disputes.open', { n: situation.disputes });
    return act === 'remind' || act === 'invited'
      ? say('step.unconfirmed', { n: situation.toRemind })
      : t('dossier.review');
  });

  /** By whom and when, then what they wrote. */
  const judged = $derived(
    [
      dossier.reviewed_by && dossier.reviewed_at
        ? t('dossier.reviewed', {
            name: dossier.reviewed_by,
            time: clock(dossier.reviewed_at),
            day: day(dossier.reviewed_at),
          })
        : '',
      dossier.review_note,
    ]
      .filter(Boolean)
      .join(' '),
  );
</script>

{#if waits || act === 'disputes'}
  <NextStepBar
    brief
    label={t('dossier.step')}
    {title}
    detail={say(`step.${act}.line`, { n: situation.unheard })}
  >
    {#snippet others()}
      {#each waits ? (['return', 'accept'] as const) : [] as other (other)}
        {#if act !== other}
          <Button onclick={() => onact(other)}>{t(`dossier.${other}`)}</Button>
        {/if}
      {/each}
    {/snippet}
    {#snippet step()}
      {#if act === 'remind'}{@render reminder()}
      {:else if act !== 'wait' && act !== 'decide' && act !== 'invited'}
        <Button kind="primary" busy={busy && act === 'check'} onclick={() => onact(act)}>
          {act === 'return' || act === 'accept'
            ? t(`dossier.${act}`)
            : say(`step.${act}`, { time: point })}
        </Button>
      {/if}
    {/snippet}
  </NextStepBar>
{:else}
  <NextStepBar
    label={t('dossier.step')}
    title={dossier.state === 'accepted' ? t('dossier.accepted') : t('dossier.returned')}
    detail={judged}
  />
{/if}
