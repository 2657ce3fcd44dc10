<!-- The left rail: the agenda as its numbers, and the other acts. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import ListOrdered from '@lucide/svelte/icons/list-ordered';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import RailButton from './RailButton.svelte';
  import { itemAtHand } from './work';

  let { controller, onmore }: { controller: ConsoleController; onmore: () => void } = $props();
  const now = $derived(itemAtHand(controller.view)?.id);

  /** A long agenda keeps the present item in view. */
  function intoView(row: HTMLElement) {
    const list = row.parentElement!;
    list.scrollTop = row.offsetTop - (list.clientHeight - row.offsetHeight) / 2;
  }
</script>

<RailButton
  label={t('agenda.title')}
  icon={ListOrdered}
  open={controller.panel === 'agenda'}
  onclick={() => controller.toggle('agenda')}
/>
<!-- The panel says the same in words. -->
<ol aria-hidden="true">
  {#each controller.view.items as { item, state } (item.id)}
    {const current = $derived(item.id === now)}
    <li class={{ current }} title={item.title} {@attach current ? intoView : undefined}>
      {item.label}
      {#if state === 'done' && !current}<Check size={18} class="done" />
      {:else if state === 'postponed'}<Undo size={18} class="later" />{/if}
    </li>
  {/each}
</ol>
<RailButton label={t('head.more')} icon={Ellipsis} onclick={onmore} />

<style>
  ol {
    position: relative;
    flex: 1 1 0;
    display: flex;
    flex-direction: column;
    overflow: hidden;
  }
  li {
    flex: 0 1 3.25rem;
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 2rem;
    padding-left: 1.4rem;
    border-left: 5px solid transparent;
    color: var(--ink-3);
  }
  .current {
    border-color: var(--red);
    background: var(--sunken);
    color: var(--ink);
    font-size: 1.375rem;
    font-weight: 700;
  }
  li :global(.done) {
    color: var(--ok);
  }
  li :global(.later) {
    color: var(--warn);
  }
</style>
