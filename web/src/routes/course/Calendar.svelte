<!-- A cell's calendar for its leaders: the duties that it has met, missed or still owes. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/calendar';
  import Duties from './Duties.svelte';

  let { cell }: { cell: string } = $props();
  const calendar = resource(() => get(`/api/cells/${cell}/calendar`));
  const TOPICS = ['month', 'theme', 'report', 'absence'] as const;
</script>

<Loaded of={calendar}>
  {#snippet children({ duties })}
    <p class="second">{t('only')}</p>
    {#each TOPICS as topic (topic)}
      <Duties title={t(topic)} duties={duties.filter((one) => one.topic === topic)} />
    {/each}
    {#each duties.filter((one) => one.topic === 'congress') as one (one.topic)}
      <Duties title={t('congress')} duties={[one]} />
    {/each}
  {/snippet}
</Loaded>
