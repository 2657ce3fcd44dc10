<!-- Tasks that no session has settled yet; nothing where there are none. -->
<script lang="ts">
  import { day, OFFSET } from '$lib/i18n/format';
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t as calendar } from '$texts/vi/calendar';
  import { t } from '$texts/vi/course';
  import type { CellCalendar } from './types';

  interface Props {
    title?: string;
    tasks: CellCalendar['tasks'];
    /** Ids of the tasks whose member has left the cell. */
    orphaned?: string[];
  }
  let { title = t('task.mine'), tasks, orphaned = [] }: Props = $props();
  const over = (due: string) => Date.parse(`${due}T23:59:59+0${OFFSET}:00`) < Date.now();
</script>

{#if tasks.length}
  <h2>{title}</h2>
  <Rows>
    {#each tasks as { id, text, name, due } (id)}
      <li>
        <div>
          <b>{text}</b><span class="meta">{t('task.line', { name, day: day(due) })}</span
          >{#if orphaned.includes(id)}<span>{calendar('orphaned')}</span>{/if}
        </div>
        {#if over(due)}<Chip kind="warn">{calendar('overdue')}</Chip>{/if}
      </li>
    {/each}
  </Rows>
{/if}
