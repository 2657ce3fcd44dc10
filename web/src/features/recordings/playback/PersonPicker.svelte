<!-- The name of who is shown large, or the picker of another person. -->
<script lang="ts">
  import Volume from '@lucide/svelte/icons/volume-2';
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';
  import { rowKey } from './timeline';

  let { player, main }: { player: Player; main: string } = $props();
  const t = texts(desk);
</script>

<span class="plate top">
  {#if player.speaker === main}<Volume size={20} />{/if}
  {#if player.chosen === null}{player.nameOf(main)}
  {:else}
    <select
      aria-label={t('player.whom')}
      value={player.chosen}
      onchange={(event) => player.watch(event.currentTarget.value)}
    >
      {#each player.rows as row (rowKey(row))}<option value={rowKey(row)}>{row.name}</option>{/each}
    </select>
  {/if}
</span>

<style>
  .plate {
    position: absolute;
    top: 8px;
    left: 8px;
    display: inline-flex;
    align-items: center;
    gap: 10px;
    max-width: calc(100% - 16px);
    padding: 5px 12px;
    border-radius: var(--r-chip);
    background: var(--veil);
    font-size: 1.0625rem;
    line-height: 1.3;
  }
  select {
    min-width: 0;
    min-height: 48px;
    margin: -5px -12px -5px 0;
    padding: 0 12px 0 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    font-weight: 600;
  }
  option {
    background: var(--surface);
    color: var(--ink);
  }
</style>
