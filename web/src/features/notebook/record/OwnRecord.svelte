<!-- The page of one's own record, in each cell that one belongs or belonged to. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/record';
  import MemberRecord from './Record.svelte';

  const mine = resource(() => get('/api/me/record'));
</script>

<main class="page wide">
  <div>
    <h1>{t('mine')}</h1>
    <p class="second">{t('private')}</p>
  </div>
  <Loaded of={mine}>
    {#snippet children({ records })}
      {#each records as record (record.standing.id)}
        <MemberRecord {record} own onchange={mine.reload} />
      {:else}
        <p>{t('none')}</p>
      {/each}
    {/snippet}
  </Loaded>
</main>
