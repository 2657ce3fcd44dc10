<!-- A cell's calendar for its leaders: the duties that it has met, missed or still owes. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/calendar';
  import Duties from './Duties.svelte';
  import type { CellCalendar } from '$features/session/types';

  let { cell }: { cell: string } = $props();
  const calendar = resource(() => get(`/api/cells/${cell}/calendar`));
  const TOPICS = ['month', 'theme', 'report', 'absence'] as const;

  function link({ topic, urgency, session_id }: CellCalendar['duties'][number]) {
    if (session_id) return `/phien/${session_id}`;
    if (topic === 'absence') return '/dang-vien';
    return urgency === 'due' ? '/buoi-hop/moi' : undefined;
  }
</script>

<Loaded of={calendar}>
  {#snippet children({ duties })}
    <p class="second">{t('only')}</p>
    {#each TOPICS as topic (topic)}
      <Duties {link} title={t(topic)} duties={duties.filter((one) => one.topic === topic)} />
    {/each}
    {#each duties.filter((one) => one.topic === 'congress') as one (one.topic)}
      <Duties {link} title={t('congress')} duties={[one]} />
    {/each}
  {/snippet}
</Loaded>
