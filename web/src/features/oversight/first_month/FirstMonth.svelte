<!-- A new cell's first month: its three steps, and the form of the one that is open. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { router } from '$lib/browser/router.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/first-month';
  import HallEnrolment from '../enrolment/HallEnrolment.svelte';
  import AuthorisationStep from './AuthorisationStep.svelte';
  import RulesStep from './RulesStep.svelte';
  import { nextStep, stepsOf, type FirstMonth } from './steps';
  import StepStrip from './StepStrip.svelte';

  let { peer, cell }: { peer: string; cell: string } = $props();
  const loaded = resource(() => get(`/api/officer/cells/${peer}/${cell}/first-month`)).poll(5000);
  const asked = $derived(new URLSearchParams(router.search).get('buoc'));
  const openStep = (month: FirstMonth) =>
    stepsOf(month).find((step) => step.name === asked && !step.done)?.name ?? nextStep(month);
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="page">
  <h1 class="sr">{t('title')}</h1>
  <Loaded of={loaded}>
    {#snippet children(month)}
      {const step = $derived(openStep(month))}
      <StepStrip {month} current={step} />
      <h2 class="sr">{t(step)}</h2>
      {#if step === 'rules'}
        <RulesStep bodyId={month.body_id} issuer={month.body_name} onanswered={loaded.reload} />
      {:else if step === 'authorisation'}
        <AuthorisationStep {month} onsent={loaded.reload} />
      {:else}
        <HallEnrolment {peer} {cell} />
      {/if}
    {/snippet}
  </Loaded>
</main>

<style>
  main {
    gap: 10px;
    max-width: 1366px;
    padding-block: 10px 0;
  }
  main > :global(section.bar) {
    margin: auto calc(-1 * var(--side)) 0;
  }
</style>
