<!-- For whoever convenes: the server's disk may not hold this session's recording. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { RecordingSpace, SessionDetail } from '$lib/api/types';
  import Banner from '$lib/ui/Banner.svelte';

  let { session }: { session: SessionDetail } = $props();
  let warning = $state('');
  $effect(() => {
    if (!session.i_lead || !['draft', 'convened'].includes(session.stage)) return;
    get<RecordingSpace>(`/api/sessions/${session.id}/space`).then(
      (told) => (warning = told.warning),
      () => {},
    );
  });
</script>

{#if warning}<Banner title={warning} />{/if}
