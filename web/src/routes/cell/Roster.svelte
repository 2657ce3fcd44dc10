<!-- The place "Đảng viên". An administrator comes with a cell's id, and gets the list alone. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell as own } from '$lib/cell.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import Members from '../convene/Members.svelte';
  import CellPage from './CellPage.svelte';
  import ForLeaders from './ForLeaders.svelte';

  let { cell = '' }: { cell?: string } = $props();
  const t = texts(cellPages);
  const cells = resource(() => get('/api/cells'));
  const about = $derived(cells.value?.cells.find((one) => one.id === (cell || own.id)));
  const counts = $derived(
    about && t('counts', { official: about.official, probationary: about.probationary }),
  );
</script>

<CellPage title={(cell && about?.name) || t('members')} detail={counts}>
  {#snippet acts()}
    {#if !cell && own.leads}
      <nav aria-label={t('members.work')}>
        <Button small href="/dang-phi">{t('dues')}</Button>
        <Button small href="/dang-vien/to-dang">{t('groups')}</Button>
        <Button small href="/dang-vien/ban-giao">{t('handover')}</Button>
      </nav>
    {/if}
  {/snippet}
  {#if cell}
    <Members {cell} onchange={cells.reload} />
  {:else}
    <ForLeaders><Members cell={own.id} onchange={cells.reload} /></ForLeaders>
  {/if}
</CellPage>

<style>
  nav {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
