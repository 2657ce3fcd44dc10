<!-- On a leader's first page: what they are asked as a member, besides the month's own tasks. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import ActionCard from './ActionCard.svelte';
  import { otherAction } from '$features/session/current-action';
  import { followed } from '$features/session/followed.svelte';

  const loaded = resource(() => get('/api/me/home'));
  // The month's list has the signatures, and leaders know the resolution.
  const home = $derived(loaded.value && { ...loaded.value, signatures: [], resolutions: [] });
  const action = $derived(home && otherAction({ home, followed: followed(), now: Date.now() }));
</script>

{#if loaded.outage}<ErrorText text={loaded.outage} />{/if}
{#if action}<ActionCard {action} main={false} onchange={loaded.reload} />{/if}
