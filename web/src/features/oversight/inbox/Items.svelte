<!-- Things that wait for the officer, each a link to where it is dealt with. -->
<script lang="ts">
  import LinkRows from '$lib/ui/LinkRows.svelte';
  import type { InboxItem } from './inbox.svelte';

  let { items }: { items: InboxItem[] } = $props();
  const rows = $derived(items.filter((item) => item.href));
</script>

{#if rows.length}
  <LinkRows {rows} href={(item) => item.href ?? ''}>
    {#snippet children({ title, detail })}<b>{title}</b>
      <span class="meta">{detail}</span>{/snippet}
  </LinkRows>
{/if}
