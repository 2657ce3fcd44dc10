<!-- For leaders: which absent members have read a session's results. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/catch-up';
  import Readers from '$features/notebook/notices/Readers.svelte';

  let { id }: { id: string } = $props();
  const loaded = resource(() => get(`/api/sessions/${id}/absentees`));
</script>

<ErrorText text={loaded.outage} />
{#if loaded.value?.readers.length}
  <div>
    <h2>{t('absentees')}</h2>
    <Readers recipients={loaded.value.readers} />
  </div>
{/if}
