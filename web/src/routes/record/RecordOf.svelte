<!-- The page of a member's record, for the leaders of their cell. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/record';
  import Record from './Record.svelte';

  let { member }: { member: string } = $props();
  const loaded = resource(() => get(`/api/members/${member}/record`));
</script>

<main class="page wide">
  <div>
    <h1>{t('of')}</h1>
    <p class="second">{t('logged')}</p>
  </div>
  <Loaded of={loaded}>
    {#snippet children(record)}<Record {record} onchange={loaded.reload} />{/snippet}
  </Loaded>
</main>
