<!-- Leads the register's released addresses to the list of cells, or to a cell's members. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { go } from '$lib/browser/router.svelte';
  import { cellPage } from '../portal/board';

  let { peer, cell }: { peer?: string; cell?: string } = $props();
  onMount(() => {
    const members = peer && cell && `${cellPage({ peer_id: peer, cell_id: cell })}?phan=dang-vien`;
    go(members || '/cap-tren/chi-bo', { replace: true });
  });
</script>
