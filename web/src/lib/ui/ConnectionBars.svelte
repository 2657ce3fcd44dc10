<!-- Connection quality as three bars. -->
<script lang="ts" module>
  export type Quality = 'good' | 'fair' | 'poor' | 'none';
</script>

<script lang="ts">
  let { line, size = 20 }: { line: Quality; size?: number } = $props();
  const lit = $derived({ good: 3, fair: 2, poor: 1, none: 0 }[line]);
</script>

<svg width={size} height={size} viewBox="0 0 20 20" aria-hidden="true">
  {#each [0, 1, 2] as bar (bar)}
    <rect
      class={{ off: bar >= lit }}
      x={bar * 7}
      y={13 - bar * 5}
      width="5"
      height={7 + bar * 5}
      rx="1"
    />
  {/each}
</svg>

<style>
  rect {
    fill: currentColor;
  }
  .off {
    opacity: 0.28;
  }
</style>
