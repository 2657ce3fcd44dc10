<!-- All that an amendment changes, deletes or adds. -->
<script lang="ts">
  import type { Amendment } from '../protocol/draft';
  import DraftTable from './DraftTable.svelte';
  import Words from './Words.svelte';

  let { amendment }: { amendment: Amendment } = $props();
</script>

{#if amendment.rows}
  <DraftTable rows={amendment.rows} old={amendment.old_rows} />
{:else}
  <p>{amendment.label} <Words runs={amendment.runs} /></p>
{/if}

<style>
  p {
    white-space: pre-line;
  }
</style>
