<!-- The outcome of a vote as a sign and words, as large as its parent's type. -->
<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleX from '@lucide/svelte/icons/circle-x';
  import type { Outcome } from './outcome';

  let { outcome }: { outcome: Outcome } = $props();
</script>

<span class={outcome.kind}>
  {#if outcome.kind === 'passed'}<CircleCheck />{:else if outcome.kind === 'rejected'}<CircleX
    />{/if}
  {outcome.words}
</span>

<style>
  span {
    display: flex;
    gap: 0.35em;
    font-weight: 700;
    line-height: 1.3;
  }
  span > :global(svg) {
    width: 1.15em;
    height: 1.3em;
  }
  .passed {
    color: var(--ok);
  }
  .rejected {
    color: var(--warn);
  }
</style>
