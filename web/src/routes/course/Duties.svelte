<!-- A calendar's duties, each with its state. -->
<script lang="ts">
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/calendar';
  import type { CellCalendar } from './types';

  let { title, duties }: { title: string; duties: CellCalendar['duties'] } = $props();
  const KIND = { missed: 'warn', due: 'quiet', met: 'ok' } as const;
</script>

<h2>{title}</h2>
<Rows>
  {#each duties as { sentence, urgency }, at (at)}
    <li>
      <div>{sentence}</div>
      <Chip kind={KIND[urgency]}>{t(urgency)}</Chip>
    </li>
  {:else}
    <li class="second">{t('none')}</li>
  {/each}
</Rows>
