<!-- Outside a session: the next recovery that waits for the reader, and those that they asked for. -->
<script lang="ts">
  import type { Recovery } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { recovery } from '$texts/vi/recovery';
  import StepUp from '../identity/StepUp.svelte';
  import Answers from './Answers.svelte';
  import Evidence from './Evidence.svelte';
  import type { Recoveries } from './recoveries.svelte';

  let { recoveries }: { recoveries: Recoveries } = $props();
  const t = texts(recovery);
  const request = $derived(recoveries.toDecide[0]);
  const busy = $derived(recoveries.action.busy);
  let outcome = $state('');

  function answer(decided: Recovery, approve: boolean) {
    const sentence = t(approve ? 'state.approved' : 'state.ended', { name: decided.member.name });
    void recoveries.decide(decided, approve, () => (outcome = sentence));
  }
</script>

{#if outcome}<Banner kind="ok" title={outcome} />{/if}
<ErrorText text={recoveries.error} />
{#if request}
  <section>
    <h2>{t('question', { name: request.member.name })}</h2>
    <Evidence {request} />
    <Answers {request} {busy} onanswer={(approve) => answer(request, approve)} />
  </section>
{/if}
{#each recoveries.waiting.filter(({ own }) => own) as own (own.id)}
  <Banner kind="quiet" title={t('state.verified', { name: own.member.name })} />
  <Button small {busy} onclick={() => answer(own, false)}>{t('withdraw')}</Button>
{/each}
<StepUp action={recoveries.action} />

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
    max-width: 520px;
  }
</style>
