<!-- The console's one header line on a phone. The item and the quorum open their panels. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Users from '@lucide/svelte/icons/users-round';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import type { Control } from '../stage/controls';
  import Thumbnail from '../stage/Thumbnail.svelte';
  import { shortfall } from './quorum';
  import { itemAtHand } from './work';

  interface Props {
    controller: ConsoleController;
    media: MediaRoom | null;
    /** Switches the stage between its content and the faces. */
    side?: Control;
  }
  let { controller, media, side }: Props = $props();
  const view = $derived(controller.view);
  const item = $derived(itemAtHand(view));
  const short = $derived(shortfall(controller));

  function switchSide() {
    controller.panel = null;
    side?.press();
  }
</script>

<header class="on-stage">
  <h1 class="sr">
    {item ? t('item.named', { number: item.label, title: item.title }) : view.title}
  </h1>
  {#if view.mode !== 'in_room' && !view.closed_at}<RecordingChip
      recorder={view.recorder}
      lost={controller.lost}
      plain
    />{/if}
  <nav aria-label={t('rails')}>
    <button
      aria-expanded={controller.panel === 'agenda'}
      onclick={() => controller.toggle('agenda')}
    >
      <span class="sr">{t('agenda.title')}</span>
      {t(item ? 'head.item' : 'head.items', {
        number: item?.label ?? 0,
        all: (item && view.items.at(-1)?.item.label) || view.items.length,
      })}
    </button>
    <button
      class={{ short, enough: short === 0 }}
      aria-expanded={controller.panel === 'people'}
      onclick={() => controller.toggle('people')}
    >
      {#if short}<TriangleAlert size={18} />{:else}<Users size={18} />{/if}
      <span class="sr">{t('rail.present')}</span>
      <b>{view.quorum.present}/{view.quorum.base}</b>
      {#if short}<span class="sr">{t('rail.short', { n: short })}</span>{/if}
    </button>
  </nav>
  {#if side}
    <button class="side" onclick={switchSide}>
      <span class="sr">{side.label}</span>
      {#if side.id === 'faces'}<Thumbnail {view} seats={media?.seats ?? []} />{:else}<side.icon
          size={24}
        />{/if}
    </button>
  {:else if media}<span class="side"></span>{/if}
</header>

<style>
  header {
    grid-area: header;
    display: flex;
    align-items: center;
    padding: 0 6px 0 12px;
    background: var(--stage);
    color: var(--on-stage);
    font-size: min(1rem, 4.6vw, 17px);
    line-height: 1.1;
  }
  header > :global(.chip) {
    gap: 6px;
    font-size: inherit;
    line-height: inherit;
  }
  nav {
    display: flex;
    margin-left: auto;
  }
  button {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 4px;
    min-height: 48px;
    padding: 0 6px;
    border: 0;
    background: none;
    white-space: nowrap;
    outline-offset: -3px;
  }
  [aria-expanded='true'] {
    box-shadow: inset 0 -3px var(--on-stage);
  }
  .side {
    flex: 0 0 52px;
    padding: 0;
  }
  .enough {
    color: var(--ok-on-stage);
  }
  .short {
    color: var(--warn-on-stage);
  }
</style>
