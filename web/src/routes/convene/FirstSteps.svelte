<!-- Leads a cell's leader to the first session held here. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type {
    Authorisation,
    Authorisations,
    EligibilityView,
    Member,
    Members,
    SessionListed,
  } from '$lib/api/types';
  import NextSteps from '$lib/ui/NextSteps.svelte';
  import { leadersSteps } from '../first-steps';

  /** `part` is the part of the page that is open: what was done there counts once it is left. */
  let { cell, part, sessions }: { cell: string; part: string; sessions: SessionListed[] } =
    $props();
  let found = $state.raw<[Authorisation[], Member[], EligibilityView] | null>(null);

  // Without them the page works as ever, so a failure needs no words here.
  $effect(() => {
    void part;
    Promise.all([
      get<Authorisations>(`/api/cells/${cell}/authorisations`),
      get<Members>(`/api/cells/${cell}/members`),
      get<EligibilityView>(`/api/cells/${cell}/eligibility`),
    ]).then(
      ([{ authorisations }, { members }, sum]) => (found = [authorisations, members, sum]),
      () => {},
    );
  });
</script>

{#if found}<NextSteps steps={leadersSteps(cell, ...found, sessions)} />{/if}
