<!-- A calendar's duties, each with its state. -->
<script lang="ts">
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/calendar';
  import type { CellCalendar } from '$features/session/types';

  type Duty = CellCalendar['duties'][number];
  interface Props {
    title: string;
    duties: Duty[];
    /** Where a duty is looked at or met. */
    link?: (duty: Duty) => string | undefined;
  }
  let { title, duties, link }: Props = $props();
  const KIND = { missed: 'warn', due: 'quiet', met: 'ok' } as const;
</script>

<h2>{title}</h2>
<Rows>
  {#each duties as duty, at (at)}
    {const { sentence, urgency } = $derived(duty)}
    {const href = $derived(link?.(duty))}
    <li>
      <div>
        {#if href}<a {href}>{sentence}</a>{:else}{sentence}{/if}
      </div>
      <Chip kind={KIND[urgency]}>{t(urgency)}</Chip>
    </li>
  {:else}
    <li class="second">{t('none')}</li>
  {/each}
</Rows>

<style>
  a {
    display: flex;
    align-items: center;
    min-height: 44px;
  }
</style>
