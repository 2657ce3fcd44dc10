<!-- The layout of a cell's lists: the title, what can be done beside it, then the list. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    detail?: string;
    acts?: Snippet;
    children: Snippet;
  }
  let { title, detail, acts, children }: Props = $props();
</script>

<svelte:head><title>{title}</title></svelte:head>

<main class="page wide">
  <div class="head">
    <div class="what">
      <h1>{title}</h1>
      {#if detail}<p class="second">{detail}</p>{/if}
    </div>
    {@render acts?.()}
  </div>
  {@render children()}
</main>

<style>
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  .what {
    flex: 1 1 auto;
  }
</style>
