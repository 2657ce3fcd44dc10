<!-- On the home page: documents that wait for the signature of somebody who has left the cell. -->
<script lang="ts">
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import type { MyTasks } from '../course/types';
  import { t } from './issued';

  let { signatures }: { signatures: MyTasks['signatures'] } = $props();
</script>

{#each signatures as { session_id, title, documents } (session_id)}
  <Banner title={t('former.waits', { documents: documents.join(', ').toLowerCase() })}>
    {title}
    {#snippet action()}
      <Button small href="/phien/{session_id}/van-ban">{t('former.open')}</Button>
    {/snippet}
  </Banner>
{/each}
