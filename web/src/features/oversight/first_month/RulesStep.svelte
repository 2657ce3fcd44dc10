<!-- The first questions that an officer's body has not answered yet. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get, post } from '$lib/api/client';
  import type { RulingBody } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import type { Paper } from '$features/accounts/rules/questions';
  import RuleQuestions from '$features/accounts/rules/RuleQuestions.svelte';

  interface Props {
    bodyId: string;
    issuer: string;
    onanswered: () => unknown;
  }
  let { bodyId, issuer, onanswered }: Props = $props();
  // The page polls, and each answer would otherwise count as another body.
  const url = $derived(`/api/officer/bodies/${bodyId}/questions` as const);
  const questions = resource(() => get(url));
  let answers = $state<Record<string, string>>({});
  let paper = $state<Paper>({ issuer: untrack(() => issuer), number: '', date: '', since: '' });

  async function enter({ settings, number, date, effective_from }: RulingBody) {
    await post(url, { settings, number, date, effective_from });
    await onanswered();
  }
</script>

<Loaded of={questions}>
  {#snippet children(rules)}
    <RuleQuestions
      {rules}
      bind:answers
      bind:paper
      ownDocument
      loadVietnamese={() => get(`${url}?language=vi` as typeof url)}
      {enter}
    />
  {/snippet}
</Loaded>
