<!-- A list in which each whole row is a link. -->
<script lang="ts" generics="T">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import Card from './Card.svelte';

  interface Props {
    title?: string;
    /** Several rows stand side by side where there is room. */
    columns?: boolean;
    rows: T[];
    href: (row: T) => string;
    children: Snippet<[T]>;
  }
  let { title, columns = false, rows, href, children }: Props = $props();
</script>

{#if title}<h2>{title}</h2>{/if}
<Card rows>
  <ul class={{ columns }}>
    {#each rows as row, i (i)}
      <li>
        <a href={href(row)}><span>{@render children(row)}</span><ChevronRight size={20} /></a>
      </li>
    {/each}
  </ul>
</Card>

<style>
  h2 {
    margin-bottom: -8px;
  }
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 24rem), 1fr));
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    box-shadow: 1px 1px var(--line);
  }
  a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    min-height: 60px;
    padding: 12px 18px;
    text-decoration: none;
    outline-offset: -3px;
  }
  a:hover :global(b) {
    text-decoration: underline;
  }
  span {
    display: flex;
    flex-direction: column;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
