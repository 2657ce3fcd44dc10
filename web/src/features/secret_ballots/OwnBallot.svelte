<!-- Whether this member's ballot is among those counted; if it may not be, the way to object. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { Action } from '$lib/state/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { forRecord, t } from '$texts/vi/slip';
  import type { Doubt, Voter } from './voter.svelte';

  let { voter }: { voter: Voter } = $props();
  const { live, motion, own, doubt } = $derived(voter);
  const action = new Action();
  const objected = $derived(voter.answer.value === 'objected');
  const mayObject = $derived(!objected && motion.state === 'closed' && live.may('object'));
  /** Only the member knows whether they sent it from another device. */
  const mayBeMine = $derived(!objected && (doubt === 'other' || doubt === 'elsewhere'));

  const object = (why: Doubt) =>
    action.run(async () => {
      await live.give('object', { motion: motion.id, text: forRecord(`object.${why}`) });
      voter.answer.value = 'objected';
    });

  $effect(() => {
    if (doubt && doubt !== 'elsewhere' && !objected) navigator.vibrate?.(400);
  });
</script>

{#snippet acts()}
  <div class="acts">
    {#if doubt && mayObject}
      <Button
        small
        kind={doubt === 'elsewhere' ? 'second' : 'primary'}
        busy={action.busy}
        onclick={() => object(doubt)}
      >
        {t('object')}
      </Button>
    {/if}
    {#if mayBeMine}
      <Button small onclick={() => (voter.answer.value = 'mine')}>{t('mine')}</Button>
    {/if}
  </div>
{/snippet}

{#if doubt}
  <Banner urgent title={t(`own.${doubt}`)} action={mayObject || mayBeMine ? acts : undefined}>
    {#snippet icon()}<TriangleAlert size={24} />{/snippet}
    {#if !voter.atHand}{motion.text}.{/if}
    {#if objected}{t('objected')}
    {:else}{t(mayBeMine ? 'own.unless' : mayObject ? 'own.tell' : 'own.aloud')}{/if}
    {action.error}
  </Banner>
{:else if voter.lost}
  <!-- Until the result, an open receipt says so itself. -->
  {#if !voter.reading || motion.state === 'announced'}
    <Banner title={t('unsent')}>
      {#if voter.voted}{t('earlier')}{/if}
    </Banner>
  {/if}
{:else if own === 'counted'}
  <Banner kind="ok" title={t('own.counted')}>
    {#snippet icon()}<Check size={24} />{/snippet}
  </Banner>
{:else if own === 'checking' || own === 'failed'}
  <Banner kind="quiet" title={t(`own.${own}`)} />
{/if}

<style>
  /* A phone's whole width; beside the words on a console. */
  .acts {
    display: flex;
    flex: 0 1 26rem;
    flex-wrap: wrap;
    gap: 12px;
  }
  .acts > :global(.button) {
    flex: 1 1 auto;
  }
</style>
