<!-- Warns whoever convenes that the server's disk may not hold the session's recording. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { SessionDetail } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';

  let { session }: { session: SessionDetail } = $props();
  const space = resource(() =>
    session.i_lead && ['draft', 'convened'].includes(session.stage)
      ? get(`/api/sessions/${session.id}/space`)
      : null,
  );
  const warning = $derived(space.value?.warning || space.error);
</script>

{#if warning}<Banner title={warning} />{/if}
