<!-- The viewer's name and the day, faint over the picture, so that a photograph shows who took it. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
</script>

{#if self.me}
  <div class="viewer-name" aria-hidden="true" data-text="{self.me.name} · {day(new Date())}"></div>
{/if}

<style>
  .viewer-name {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: center;
    overflow: hidden;
    pointer-events: none;
  }
  /* The shadow keeps it visible on a white page. */
  .viewer-name::after {
    content: attr(data-text);
    color: var(--on-stage);
    font-size: 1.25rem;
    font-weight: 600;
    opacity: 0.35;
    rotate: -8deg;
    text-align: center;
    text-shadow: 0 0 2px var(--stage);
  }
</style>
