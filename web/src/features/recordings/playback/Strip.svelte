<!-- An overview of who spoke when, with a thin lane for each speaker. -->
<script lang="ts">
  import type { Player } from './player.svelte';
  import { rowKey } from './timeline';

  let { player }: { player: Player } = $props();
  const total = $derived(player.recording.duration_ms);
  const rows = $derived(player.rows.filter((row) => row.speaking.length));
  const lanes = $derived(
    rows.map((row, n) => ({
      key: rowKey(row),
      path: row.speaking
        .map(({ at_ms, end_ms }) => `M${at_ms} ${n + 0.5}H${Math.max(end_ms ?? total, at_ms + 1)}`)
        .join(''),
    })),
  );
  /** Pixels. Where lanes are thinner they overlap, but few speak at once. */
  const thick = $derived(Math.min(6, Math.max(2.5, 28 / rows.length)));
</script>

<svg viewBox="0 0 {total} {Math.max(rows.length, 3)}" preserveAspectRatio="none">
  {#each lanes as lane (lane.key)}
    <path d={lane.path} stroke-width={thick} class={{ ink: lane.key === player.followed }} />
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 4px 0;
    width: 100%;
    height: calc(100% - 8px);
  }
  path {
    vector-effect: non-scaling-stroke;
    fill: none;
    stroke: var(--line-strong);
  }
  .ink {
    stroke: var(--ink);
  }
</style>
