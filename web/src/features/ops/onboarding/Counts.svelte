<!-- Numbers with what they count, side by side. -->
<script lang="ts">
  import { number } from '$lib/i18n/written';

  let { counts }: { counts: { n: number; label: string }[] } = $props();
</script>

<ul>
  {#each counts as { n, label } (label)}
    <li><b>{number(n)}</b> {label}</li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  li {
    padding: 6px 14px;
    border-radius: var(--r-small);
    background: var(--sunken);
  }
</style>
