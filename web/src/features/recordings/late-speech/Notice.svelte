<!-- A low banner whose buttons fit into one row of a phone. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import { ignoreSecondTap } from '$lib/ui/double-tap';

  interface Props {
    title: string;
    text: string;
    kind?: 'warn' | 'ok' | 'quiet';
    urgent?: boolean;
    children?: Snippet;
  }
  let { title, text, kind, urgent, children: buttons }: Props = $props();
</script>

<div class="notice">
  <Banner {title} {kind} {urgent}>
    {text}
    {#snippet action()}
      {#if buttons}<div class="buttons" onclickcapture={ignoreSecondTap}>
          {@render buttons()}
        </div>{/if}
    {/snippet}
  </Banner>
</div>

<style>
  .notice > :global(.banner) {
    gap: 8px;
    padding: 6px 14px;
    font-size: 1rem;
    line-height: 1.3;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .notice .buttons > :global(.button) {
    padding-inline: 10px;
    font-size: 1rem;
  }
</style>
