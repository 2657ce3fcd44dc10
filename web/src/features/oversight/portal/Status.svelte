<!-- A row's status with its icon. With `chip`, a status that needs attention has a background. -->
<script lang="ts">
  import Calendar from '@lucide/svelte/icons/calendar';
  import CalendarX from '@lucide/svelte/icons/calendar-x';
  import Check from '@lucide/svelte/icons/check';
  import Inbox from '@lucide/svelte/icons/inbox';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { t } from '$texts/vi/officer';
  import { statusText } from './row-texts';
  import type { Row, Status } from './rows';

  let { row, chip = false }: { row: Row; chip?: boolean } = $props();
  const LOOKS: Record<Status, [string, typeof Check?]> = {
    disputed: ['warn', TriangleAlert],
    late: ['warn', CalendarX],
    in_session: ['live'],
    overdue: ['warn', CalendarX],
    received: ['pending', Inbox],
    returned: ['quiet', Undo],
    idle: ['quiet', CalendarX],
    unreported: ['quiet', CalendarX],
    due: ['quiet', Calendar],
    reported: ['quiet', Inbox],
    accepted: ['done', Check],
  };
  // In a table, the third answer already says that the session is disputed.
  const status = $derived(chip && row.disputes ? 'received' : row.status);
  const [look, Icon] = $derived(LOOKS[status]);
  const filled = $derived(chip && look !== 'quiet' && look !== 'done');
</script>

<span class={[look, { filled }]}>
  {#if !Icon}<i></i>{:else if !filled}<Icon size={18} />{/if}
  {status === 'received' ? t('status.received') : statusText(row)}
</span>

<style>
  span {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    font-size: 1rem;
    font-weight: 600;
  }
  i {
    flex: none;
    width: 12px;
    height: 12px;
    border-radius: 50%;
    background: var(--rec);
  }
  .quiet {
    color: var(--ink-3);
    font-weight: 400;
  }
  .done {
    color: var(--ok);
    font-weight: 400;
  }
  .warn {
    color: var(--warn);
  }
  .filled {
    padding: 4px 10px;
    border-radius: var(--r-chip);
    background: var(--sunken);
  }
  .filled.warn {
    background: var(--warn-tint);
  }
  .filled.live {
    background: var(--stage);
    color: var(--on-stage);
  }
</style>
