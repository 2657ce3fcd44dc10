<!-- Links between the parts of one page, each of which has an address. -->
<script lang="ts">
  import './sub-tabs.css';

  interface Props {
    label: string;
    sections: { href: string; label: string; current?: boolean }[];
  }
  let { label, sections }: Props = $props();
</script>

{#if sections.length > 1}
  <nav class="sub-tabs" aria-label={label}>
    {#each sections as one (one.href)}
      <a href={one.href} aria-current={one.current ? 'page' : undefined}>{one.label}</a>
    {/each}
  </nav>
{/if}
