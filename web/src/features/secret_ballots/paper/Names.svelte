<!-- The names on a slip, in their order, to be read out. -->
<script lang="ts">
  import type { PaperVote } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { t } from '$texts/vi/paper';

  let { live, paper }: { live: LiveSession; paper: PaperVote } = $props();
</script>

{#if paper.names.length}
  <h3>{t('list', { n: paper.names.length })}</h3>
  <ol>
    {#each paper.names as person (person)}<li>{live.name(person)}</li>{/each}
  </ol>
{/if}

<style>
  h3 {
    font-size: 1.0625rem;
  }
  ol {
    columns: 14rem;
    margin: 0;
    padding: 0;
    list-style: decimal inside;
  }
</style>
