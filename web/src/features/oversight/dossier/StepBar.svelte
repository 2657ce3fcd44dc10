<!-- The dossier's bottom bar: the one next step, and beside it returning and accepting. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { Snippet } from 'svelte';
  import type { Dossier } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { answers } from '$texts/vi/answers';
  import { t as points } from '$texts/vi/chapters';
  import { desk } from '$texts/vi/desk';
  import { minutesOf } from '$features/recordings/playback/key-moments';
  import type { Viewing } from '$features/recordings/playback/viewing.svelte';
  import type { Situation, Step } from '$features/verify/verdict';
  import Decided from './Decided.svelte';

  interface Props {
    dossier: Dossier;
    situation: Situation;
    step: Step;
    viewing: Viewing;
    onact: (act: Step['act']) => void;
    onconclude: () => void;
    reminder: Snippet;
  }
  let { dossier, situation, step: next, viewing, onact, onconclude, reminder }: Props = $props();
  const t = texts(desk);
  const say = texts(answers);
  const waits = $derived(dossier.state === 'received');
  const act = $derived(next.act);

  const listening = $derived(!!viewing.queue.length && !!viewing.player?.playing);
  const unheard = $derived(
    (['roll', 'vote', 'incident', 'item'] as const).flatMap((kind) => {
      const n = viewing.unheard.filter(({ chapter }) => chapter.kind === kind).length;
      const all = viewing.keyMoments.filter(({ chapter }) => chapter.kind === kind).length;
      return n ? [points(`count.${kind}`, { n: n < all ? `${n}/${all}` : n })] : [];
    }),
  );

  const title = $derived.by(() => {
    if (act === 'listen')
      return listening ? points('playing') : points('unheard', { n: situation.unheard });
    if ('about' in next)
      return `${say(`short.${next.about}`)}: ${situation.answers?.[next.about].headline}`;
    if (act === 'disputes') return say('disputes.open', { n: situation.disputes });
    return act === 'remind' || act === 'invited'
      ? say('step.unconfirmed', { n: situation.toRemind })
      : t('dossier.review');
  });

  const detail = $derived.by(() => {
    if (act === 'listen') return points('left', { points: unheard.join(', ') });
    const n = situation.answers?.points.length;
    return act === 'accept' && n ? say('step.accept.points', { n }) : say(`step.${act}.line`);
  });
</script>

{#if waits || act === 'disputes'}
  <NextStepBar brief {title} {detail}>
    {#snippet others()}
      {#each waits ? (['return', 'accept'] as const) : [] as other (other)}
        {#if act !== other}
          <Button onclick={() => onact(other)}>{t(`dossier.${other}`)}</Button>
        {/if}
      {/each}
    {/snippet}
    {#snippet step()}
      {#if act === 'remind'}{@render reminder()}
      {:else if act === 'listen' && listening}
        <Button kind="primary" onclick={() => viewing.pause()}>{points('pause')}</Button>
      {:else if act === 'listen'}
        <Button kind="primary" onclick={() => onact(act)}>
          {#snippet icon()}<Play size={20} />{/snippet}
          {points('playAll', { minutes: minutesOf(viewing.unheard) })}
        </Button>
      {:else if act !== 'wait' && act !== 'decide' && act !== 'invited'}
        <Button kind="primary" onclick={() => onact(act)}>
          {act === 'return' || act === 'accept' ? t(`dossier.${act}`) : say(`step.${act}`)}
        </Button>
      {/if}
    {/snippet}
  </NextStepBar>
{:else}
  <Decided {dossier} {onconclude} />
{/if}
