<!-- Links between the parts of one page, each of which has an address. -->
<script lang="ts">
  interface Props {
    label: string;
    sections: { href: string; label: string; current?: boolean }[];
  }
  let { label, sections }: Props = $props();
</script>

{#if sections.length > 1}
  <nav aria-label={label}>
    {#each sections as one (one.href)}
      <a href={one.href} aria-current={one.current ? 'page' : undefined}>{one.label}</a>
    {/each}
  </nav>
{/if}

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
  }
  a {
    display: flex;
    align-items: center;
    min-height: 44px;
    padding: 2px 10px;
    border: 1px solid var(--line-mid);
    border-radius: var(--r-small);
    background: var(--surface);
    font-size: 1rem;
    line-height: 1.3;
    text-decoration: none;
  }
  a:hover {
    background: var(--sunken);
  }
  a[aria-current] {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--surface);
    font-weight: 600;
  }
</style>
