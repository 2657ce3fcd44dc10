<!-- The console's header: the item at hand, the recording, the clock, and the way out. -->
<script lang="ts">
  import Lock from '@lucide/svelte/icons/lock';
  import LogOut from '@lucide/svelte/icons/log-out';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import { t } from '$texts/vi/chair';
  import { t as course } from '$texts/vi/course';
  import { ui } from '$texts/vi/ui';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { itemAtHand } from './work';

  let { controller, onleave }: { controller: ConsoleController; onleave?: () => void } = $props();
  const view = $derived(controller.view);
  const item = $derived(itemAtHand(view));
  /** Only the session's title names its group, and an item takes the title's place. */
  const body = $derived(
    view.kind === 'committee'
      ? t('head.committee', { cell: view.cell_name })
      : view.kind === 'group' && item
        ? `${view.title}, ${view.cell_name}`
        : view.cell_name,
  );
</script>

<header>
  <span class="brand"><i></i>{texts(ui)('brand')}</span>
  <div class="what">
    <h1>{item ? t('item.named', { number: item.label, title: item.title }) : view.title}</h1>
    <p>{body}, {day(view.opened_at ?? view.starts_at)}</p>
  </div>
  <div class="marks">
    {#if view.closed_at}
      <Chip kind="ok">
        {#snippet icon()}<Lock size={18} />{/snippet}
        {t('head.closed', { time: clock(view.closed_at) })}
      </Chip>
    {:else if view.mode === 'in_room'}
      <Chip>{course('room.chip')}</Chip>
    {:else}
      <RecordingChip recorder={view.recorder} lost={controller.lost} />
    {/if}
    <span class="clock">{clock(new Date(controller.now))}</span>
  </div>
  <div class="leave">
    <Button small kind="quiet" href={onleave ? undefined : '/'} onclick={onleave}>
      {#snippet icon()}<LogOut size={20} />{/snippet}
      {t('leave.leave')}
    </Button>
  </div>
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: 16px;
    min-height: 64px;
    padding: 4px 24px;
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }
  .brand {
    display: flex;
    flex-direction: column;
    gap: 5px;
    padding-right: 16px;
    border-right: 1px solid var(--line);
    font-size: 1.0625rem;
    font-weight: 700;
    line-height: 1.3;
    white-space: nowrap;
  }
  i {
    width: 36px;
    height: 4px;
    border-radius: 1px;
    background: var(--gold);
  }
  .what {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  h1 {
    font-size: 1.125rem;
    font-weight: 600;
    line-height: 1.3;
    letter-spacing: 0;
  }
  p {
    font-size: 1rem;
    line-height: 1.3;
    color: var(--ink-3);
  }
  .marks {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 16px;
  }
  .clock {
    font-size: 1.25rem;
    font-weight: 600;
  }
</style>
