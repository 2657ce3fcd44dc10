<!-- The leaders' page for importing their own cell's members. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { cell } from '$lib/state/cell.svelte';
  import CellPage from '$lib/ui/CellPage.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import { onboarding } from '$texts/vi/onboarding';
  import ListPart from './ListPart.svelte';
</script>

<CellPage title={texts(onboarding)('list.import')}>
  {#if cell.leads}
    <ListPart cell={cell.id} />
  {:else}
    <p>{texts(cellPages)('leadersOnly')}</p>
  {/if}
</CellPage>
