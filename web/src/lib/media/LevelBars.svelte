<!-- A microphone's level. The parent sets the size, and `--unlit` and `--lit`. -->
<script lang="ts">
  let { bars }: { bars: number } = $props();
</script>

<svg class="level" viewBox="0 0 88 28" aria-hidden="true">
  {#each [8, 12, 24, 16, 28, 20, 12, 10, 8] as height, bar (bar)}
    <rect x={bar * 9.8} y={14 - height / 2} width="6" {height} rx="2" class={{ lit: bar < bars }} />
  {/each}
</svg>

<style>
  rect {
    fill: var(--unlit, var(--line));
    transition: fill var(--fade);
  }
  .lit {
    fill: var(--lit, var(--ok));
  }
</style>
