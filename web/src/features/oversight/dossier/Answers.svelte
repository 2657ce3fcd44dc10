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
  import AnswerCard from '$features/verify/AnswerCard.svelte';
  import DeviceRemedy from '../confirmations/DeviceRemedy.svelte';
  import Disclosure from './Disclosure.svelte';
  import { withoutFileCounts, withoutPoints } from './summary';

  interface Props {
    base: DossierUrl;
    verified: Resource<Verdict>;
    /** The third answer's details are open. The page draws them below the cards. */
    showsVotes: boolean;
    /** The page of the cell's devices; empty if the reader may not change them. */
    hall: string;
  }
  let { base, verified, showsVotes = $bindable(), hall }: Props = $props();
  const t = texts(desk);
  const say = texts(words);
  const checking = new Action();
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
</script>

<section aria-label={t('verdict.region')} aria-busy={!verdict && !verified.error}>
  {#if verified.error}
    <Banner urgent title={t('verdict.none', { why: verified.error })}>
      {#snippet action()}
        <Button small onclick={verified.reload}>{t('dossier.retry')}</Button>
      {/snippet}
    </Banner>
  {:else if verdict?.answers}
    {const answers = $derived(verdict.answers)}
    {const { progress, checked_at } = $derived(verdict)}
    {const intact = $derived(progress ? withoutFileCounts(answers.intact) : answers.intact)}
    {const points = $derived(answers.points)}
    {const value = $derived(say('check.time', { time: clock(checked_at), day: day(checked_at) }))}
    {const facts = $derived([...intact.facts, { label: say('check.last'), value }])}
    <div class="answers">
      <AnswerCard question="lawful" answer={withoutPoints(answers.lawful, points)} />
      <AnswerCard question="intact" answer={withoutPoints({ ...intact, facts }, points)}>
        {#snippet details()}
          {#if !progress}
            <Button small busy={checking.busy} onclick={checkAll}>{say('check.all')}</Button>
          {/if}
          <ErrorText text={checking.error} />
        {/snippet}
        {#if progress}
          <p class="progress">
            {say('check.progress', { done: progress.files_checked, all: progress.files })}
            <progress max={progress.files} value={progress.files_checked} aria-hidden="true"
            ></progress>
          </p>
          {#if stalled}<p>{say('check.stalled')}</p>{/if}
        {/if}
      </AnswerCard>
      <AnswerCard question="witnesses" answer={withoutPoints(answers.witnesses, points)}>
        {#snippet fold()}
          <Disclosure bind:open={showsVotes}>{say('votes.details')}</Disclosure>
        {/snippet}
        {#if hall}<DeviceRemedy answer={answers.witnesses} {hall} />{/if}
      </AnswerCard>
    </div>
  {:else}
    <p class="waiting" role="status">{t('verdict.waiting')}</p>
  {/if}
</section>

<style>
  .answers {
    display: grid;
    gap: 12px;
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
    }
  }
</style>
