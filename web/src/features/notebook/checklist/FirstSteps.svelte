<!-- A cell leader's checklist up to the first summons. The page's bar offers its next step. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NextSteps from '$lib/ui/NextSteps.svelte';
  import { nextStep, type Step } from '$lib/ui/steps';
  import { leadersSteps } from './first-steps';
  import ReasonsDialog from './ReasonsDialog.svelte';

  let { cell, onnext }: { cell: string; onnext: (step?: Step) => void } = $props();
  let entersReasons = $state(false);
  const found = resource(async () => {
    const [{ members }, { authorisations }, eligibility, enrolment] = await Promise.all([
      get(`/api/cells/${cell}/access`),
      get(`/api/cells/${cell}/authorisations`),
      get(`/api/cells/${cell}/eligibility`),
      get(`/api/cells/${cell}/enrolment`),
    ]);
    return { members, permits: authorisations, eligibility, enrolment };
  }).poll(30_000);
  const steps = $derived(
    found.value ? leadersSteps(found.value, () => (entersReasons = true)) : [],
  );
  $effect(() => onnext(nextStep(steps)));

  function closeReasons() {
    entersReasons = false;
    void found.reload();
  }
</script>

<ErrorText text={found.error} />
<NextSteps {steps} quiet />
{#if entersReasons}<ReasonsDialog {cell} onclose={closeReasons} />{/if}
