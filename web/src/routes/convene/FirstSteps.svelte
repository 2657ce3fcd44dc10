<!-- A cell leader's checklist up to the first session. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { SessionListed } from '$lib/api/types';
  import { resource } from '$lib/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NextSteps from '$lib/ui/NextSteps.svelte';
  import { leadersSteps } from '../first-steps';

  /** `part` is the part of the page that is open: what was done there counts once it is left. */
  let { cell, part, sessions }: { cell: string; part: string; sessions: SessionListed[] } =
    $props();
  const found = resource(async () => {
    void part;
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
