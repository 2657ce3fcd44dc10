<!-- The three answers side by side, with the time and progress of the check behind them. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import type { Verdict } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import type { Resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { answers as words } from '$texts/vi/answers';
  import { desk } from '$texts/vi/desk';
  import Checks from '$features/verify/Checks.svelte';
  import type { Question } from '$features/verify/verdict';
  import { hourOrDay } from '../portal/board';
  import ShortAnswer from './ShortAnswer.svelte';
  import { withoutFileCounts } from './summary';

  interface Props {
    base: DossierUrl;
    verified: Resource<Verdict>;
    onwitnesses: () => void;
  }
  let { base, verified, onwitnesses }: Props = $props();
  const t = texts(desk);
  const say = texts(words);
  const checking = new Action();
  let unfolded = $state<Question | null>(null);
  let strip: HTMLElement;
  const verdict = $derived(verified.value);

  const STALLED_MS = 60_000;
  const filesChecked = $derived(verdict?.progress?.files_checked);
  let stalled = $state(false);
  $effect(() => {
    stalled = false;
    if (filesChecked === undefined) return;
    const timer = setTimeout(() => (stalled = true), STALLED_MS);
    return () => clearTimeout(timer);
  });

  const checkAll = () => checking.run(async () => (verified.value = await post(`${base}/verdict`)));

  function showWitnesses() {
    unfolded = null;
    onwitnesses();
  }
</script>

<svelte:window
  onkeydown={(event) => event.key === 'Escape' && (unfolded = null)}
  onclick={(event) => event.composedPath().includes(strip) || (unfolded = null)}
/>

<section aria-label={t('verdict.region')} aria-busy={!verdict && !verified.error} bind:this={strip}>
  {#if verified.error}
    <Banner urgent title={t('verdict.none', { why: verified.error })}>
      {#snippet action()}
        <Button small onclick={verified.reload}>{t('dossier.retry')}</Button>
      {/snippet}
    </Banner>
  {:else if verdict?.answers}
    {@const { answers, progress, checked_at } = verdict}
    {@const intact = progress ? withoutFileCounts(answers.intact) : answers.intact}
    <div class="answers">
      <ShortAnswer question="lawful" answer={answers.lawful} bind:unfolded />
      <ShortAnswer question="intact" answer={intact} bind:unfolded>
        {#snippet status()}
          {#if progress}
            <span class="progress">
              {say('check.progress', { done: progress.files_checked, all: progress.files })}
              <progress max={progress.files} value={progress.files_checked} aria-hidden="true"
              ></progress>
            </span>
            {#if stalled}{say('check.stalled')}{/if}
          {:else}
            <span class="meta">{hourOrDay(checked_at, new Date())}</span>
          {/if}
        {/snippet}
        <p>{say('check.time', { time: clock(checked_at), day: day(checked_at) })}</p>
        {#if !progress}
          <Button small busy={checking.busy} onclick={checkAll}>{say('check.all')}</Button>
        {/if}
        <ErrorText text={checking.error} />
        <Checks {verdict} />
      </ShortAnswer>
      <ShortAnswer question="witnesses" answer={answers.witnesses} bind:unfolded>
        <Button small onclick={showWitnesses}>{say('step.witnesses')}</Button>
      </ShortAnswer>
    </div>
  {:else}
    <p class="waiting" role="status">{t('verdict.waiting')}</p>
  {/if}
</section>

<style>
  .answers {
    display: grid;
    gap: 1px;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--line);
  }
  .waiting {
    padding: 20px;
  }
  .progress {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  progress {
    flex: 1;
    width: 0;
    accent-color: var(--ink-2);
  }
  @media (min-width: 900px) {
    .answers {
      grid-template-columns: repeat(3, minmax(0, 1fr));
      overflow: visible;
    }
    .answers > :global(:first-child) {
      border-radius: var(--r-card) 0 0 var(--r-card);
    }
    .answers > :global(:last-child) {
      border-radius: 0 var(--r-card) var(--r-card) 0;
    }
  }
</style>
