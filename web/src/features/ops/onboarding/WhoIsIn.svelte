<!-- The leaders' page of who can get in. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { cell } from '$lib/state/cell.svelte';
  import CellPage from '$lib/ui/CellPage.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import { whoIsIn } from '$texts/vi/who-is-in';
  import CellAccess from './CellAccess.svelte';
</script>

{#if cell.leads}
  <CellAccess cell={cell.id} />
{:else}
  <CellPage title={texts(whoIsIn)('title')}><p>{texts(cellPages)('leadersOnly')}</p></CellPage>
{/if}
