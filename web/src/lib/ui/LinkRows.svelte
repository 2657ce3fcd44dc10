<!-- A titled list in which each whole row is a link. -->
<script lang="ts" generics="T">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import Card from './Card.svelte';

  interface Props {
    title: string;
    rows: T[];
    href: (row: T) => string;
    children: Snippet<[T]>;
  }
  let { title, rows, href, children }: Props = $props();
</script>

<h2>{title}</h2>
<Card rows>
  <ul>
    {#each rows as row (href(row))}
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
  li + li {
    border-top: 1px solid var(--line);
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
