<!-- The item at hand where there are no faces to show: its time, and who asks for the floor. -->
<script lang="ts">
  import { duration } from '$lib/i18n/format';
  import Digits from '$lib/ui/Digits.svelte';
  import { t } from '$texts/vi/chair';
  import { spent } from '$features/session/console/clock';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import FloorQueue from '../FloorQueue.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const state = $derived(controller.item(controller.view.current_item));
</script>

{#if state}
  <header>
    <h2>{state.item.title}</h2>
    <p class="second">
      <b><Digits text={duration(spent(state, controller.now))} /></b>
      {t('agenda.planned', { minutes: state.item.minutes })}
    </p>
  </header>
{/if}
<FloorQueue {controller} />

<style>
  header {
    padding: clamp(12px, 3vw, 40px) 20px;
    border-bottom: 1px solid var(--line);
  }
  h2 {
    font-size: clamp(1.25rem, 2.4vw, 2rem);
    font-weight: 700;
    overflow-wrap: anywhere;
  }
  b {
    margin-right: 8px;
    color: var(--ink);
  }
</style>
