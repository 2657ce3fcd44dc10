<!-- The frame of a member's or a guest's room: a header line, the work, and a row of controls. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { head, children, controls }: Record<'head' | 'children' | 'controls', Snippet> = $props();
</script>

<main class="room">
  {@render head()}
  <div class="work">{@render children()}</div>
  <div class="controls">{@render controls()}</div>
</main>

<style>
  /* It never outgrows the screen, so the controls stay in sight. */
  .room {
    flex: 1;
    display: grid;
    grid-template: 'head' auto 'work' minmax(0, 1fr) 'controls' auto / 100%;
    padding-bottom: var(--safe-bottom);
    contain: size;
    /* Fills the strips beside a notch. */
    box-shadow:
      -80px 0 var(--stage),
      80px 0 var(--stage);
    background: var(--stage);
  }
  .work {
    position: relative;
    grid-area: work;
    display: flex;
    flex-direction: column;
    overflow-y: auto;
    border-radius: var(--r-card);
  }
  .work > :global(.banner) {
    gap: 8px;
    padding: 6px 14px;
    font-size: min(1rem, 21px);
    line-height: 1.3;
  }
  .controls {
    grid-area: controls;
    display: grid;
    align-items: center;
    min-height: 64px;
  }
  /* A phone on its side has header and controls on one line. */
  @media (max-height: 30em) and (min-width: 35em), (max-height: 480px) and (min-width: 700px) {
    .room {
      grid-template: 'head controls' auto 'work work' minmax(0, 1fr) / 45% 55%;
    }
  }
</style>
