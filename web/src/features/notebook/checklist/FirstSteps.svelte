<!-- A cell leader's checklist up to the first session. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { SessionListed } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NextSteps from '$lib/ui/NextSteps.svelte';
  import { leadersSteps } from '$features/accounts/people/first-steps';

  let { cell, sessions }: { cell: string; sessions: SessionListed[] } = $props();
  const found = resource(async () => {
    const [{ authorisations }, { members }, eligibility] = await Promise.all([
      get(`/api/cells/${cell}/authorisations`),
      get(`/api/cells/${cell}/members`),
      get(`/api/cells/${cell}/eligibility`),
    ]);
    return [authorisations, members, eligibility] as const;
  });
</script>

<ErrorText text={found.error} />
{#if found.value}<NextSteps steps={leadersSteps(...found.value, sessions)} />{/if}
