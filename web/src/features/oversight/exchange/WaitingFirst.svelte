<!-- A titled list: what waits for the reader, then the rest folded away. Nothing if it is empty. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import { exchange } from '$texts/vi/exchange';

  interface Props {
    title: string;
    all: T[];
    waits: (one: T) => boolean;
    children: Snippet<[T[]]>;
  }
  let { title, all, waits, children }: Props = $props();
  const waiting = $derived(all.filter(waits));
  const rest = $derived(all.filter((one) => !waits(one)));
</script>

{#if all.length}
  <section>
    <h2>{title}</h2>
    {#if waiting.length}{@render children(waiting)}{/if}
    {#if rest.length}
      <details open={!waiting.length && rest.length <= 3}>
        <summary>{texts(exchange)('done', { n: rest.length })}</summary>
        {@render children(rest)}
      </details>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
