<!-- Who has read a notice of the committee, as each cell reports it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { notices } from '$texts/vi/notices';
  import Readers from './Readers.svelte';
  import { readCount } from './readers';

  let { id }: { id: string } = $props();
  const t = texts(notices);
  const reports = resource(() => get(`/api/officer/notices/${id}/readers`)).poll(15_000);
</script>

<p class="meta">{t('committee.word')}</p>
<Loaded of={reports}>
  {#snippet children({ cells, bodies })}
    {#each bodies ?? [] as body, i (i)}
      <div>
        <h3>{body.name}</h3>
        <p class="meta">{t('body.sums', { ...body })}</p>
      </div>
    {/each}
    {#each cells as { name, received, reported_at: at, recipients }, i (i)}
      <div>
        <h3>{name}</h3>
        <p class="meta">
          {#if at}{t('cell.reported', {
              time: clock(at),
              day: day(at),
              count: readCount(recipients),
            })}
          {:else}{t(received ? 'cell.silent' : 'cell.waiting')}{/if}
        </p>
        <Readers {recipients} />
      </div>
    {/each}
  {/snippet}
</Loaded>
