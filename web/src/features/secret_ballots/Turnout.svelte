<!-- How many ballots the box holds, one pip for each voter. Nobody knows more before the count. -->
<script lang="ts">
  import type { Motion } from '$lib/api/types';
  import { MOST_PIPS, tickLeft } from '$lib/ui/meters';
  import { t } from '$texts/vi/box';

  let { motion }: { motion: Motion } = $props();
  const n = $derived(motion.box?.voted ?? 0);
  const of = $derived(Math.max(n, motion.paper?.voters.length ?? 0));
</script>

<div class="turnout">
  <p>{t('received')} <b>{t('turnout', { n, of })}</b></p>
  <div class="pips" aria-hidden="true">
    {#if of <= MOST_PIPS}
      {#each { length: of }, at (at)}<span class={{ full: at < n }}></span>{/each}
    {:else}
      <span><span class="run" style:width="{tickLeft(n, of)}%"></span></span>
    {/if}
  </div>
</div>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 12px;
  }
  b {
    font-size: 1.5em;
  }
  .pips {
    display: flex;
    gap: 3px;
    margin-top: 4px;
  }
  .pips > span {
    flex: 1 1 0;
    min-width: 0;
    height: 1.4em;
    overflow: hidden;
    border: 1.5px solid var(--ink);
    border-radius: 4px;
    transition: background-color var(--pip);
  }
  .run {
    display: block;
    height: 100%;
  }
  .full,
  .run {
    background: var(--ink);
  }
</style>
