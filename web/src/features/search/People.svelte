<!-- For a leader: the members of the cell whose name has the words searched for. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { matchesText } from '$lib/i18n/search';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import LinkRows from '$lib/ui/LinkRows.svelte';

  let { text, count = $bindable() }: { text: string; count: number } = $props();
  const roster = resource(() => get(`/api/cells/${cell.id}/members`));
  const rows = $derived(
    roster.value?.members.filter((one) => !one.left_at && matchesText(one.name, text)) ?? [],
  );
  $effect(() => {
    count = rows.length;
  });
</script>

<ErrorText text={roster.error} />
{#if rows.length}
  <LinkRows title={texts(cellPages)('members')} {rows} href={(one) => `/dang-vien/${one.id}`}>
    {#snippet children(one)}<b>{one.name}</b>{/snippet}
  </LinkRows>
{/if}
