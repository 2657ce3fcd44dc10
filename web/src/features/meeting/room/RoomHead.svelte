<!-- The room's one header line: recording, agenda item and quorum. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Users from '@lucide/svelte/icons/users-round';
  import type { Snippet } from 'svelte';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { room } from '$texts/vi/room';
  import { stages } from '$texts/vi/stages';

  interface Props {
    view: SessionView;
    /** Without a connection, recording and quorum are not known. */
    lost: boolean;
    /** The server is silent, so the count may have changed. */
    stale: boolean;
    /** Above a sheet, which has its own heading. */
    untitled?: boolean;
    /** Takes the place of the item. */
    warning?: string;
    /** At the end of the line. */
    children?: Snippet;
  }
  let { view, lost, stale, untitled, warning, children }: Props = $props();
  const say = texts(stages);
  const t = texts(room);
  const current = $derived(view.items.find((one) => one.item.id === view.current_item));
  const { present, base, needed_now } = $derived(view.quorum);
  const counted = $derived(!['draft', 'convened', 'waiting', 'open'].includes(view.stage));
  const stage = $derived(view.minutes_agreed && view.stage === 'minutes' ? 'agreed' : view.stage);
</script>

<div class={['line on-stage', { titled: current }]}>
  {#if view.mode !== 'in_room'}<RecordingChip recorder={view.recorder} {lost} plain />{/if}
  <div class="item">
    {#if warning && !lost}<small>{warning}</small>
    {:else if current}
      <span class="number">
        {t('item', { number: current.item.label, all: view.items.at(-1)?.item.label ?? 0 })}
      </span>
    {/if}
    {#if !untitled}
      <h1 class="long">{current?.item.title ?? `${say(stage)}. ${view.title}`}</h1>
    {/if}
  </div>
  {#if counted && !lost && !stale}
    <p class={{ short: present < needed_now }}>
      {#if present < needed_now}<TriangleAlert size={20} />{:else}<Users size={20} />{/if}
      <span>
        <span class="long">{t('present')}</span> <b>{present}/{base}</b><span class="long">
          , {t('need')}
          {needed_now}
        </span>
      </span>
    </p>
  {/if}
  {@render children?.()}
</div>

<style>
  .line,
  .item,
  p {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .line {
    container-type: inline-size;
    min-height: 48px;
    padding: 0 8px 0 12px;
    color: var(--on-stage);
    font-size: min(1rem, 21px);
    line-height: 1.1;
  }
  .line > :global(.chip) {
    font-size: inherit;
    line-height: inherit;
  }
  .item {
    flex: 1;
    justify-content: center;
  }
  h1 {
    font-size: 1.15em;
  }
  small {
    font-size: 14px;
  }
  .number,
  p {
    white-space: nowrap;
  }
  p {
    gap: 4px;
    color: var(--ok-on-stage);
  }
  .short {
    color: var(--warn-on-stage);
  }
  @container (max-width: 56rem) {
    .item {
      justify-content: flex-end;
    }
    .long {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  @container (max-width: 19rem) {
    .number {
      display: none;
    }
  }
</style>
