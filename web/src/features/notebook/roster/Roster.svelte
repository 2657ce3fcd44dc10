<!-- The place "Đảng viên". An administrator comes with a cell's id, and gets the list alone. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell as own } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import Members from './Members.svelte';
  import CellPage from '$lib/ui/CellPage.svelte';
  import ForLeaders from '$lib/ui/ForLeaders.svelte';

  let { cell = '' }: { cell?: string } = $props();
  const t = texts(cellPages);
  const cells = resource(() => get('/api/cells'));
  const about = $derived(cells.value?.cells.find((one) => one.id === (cell || own.id)));
  const counts = $derived(
    about && t('counts', { official: about.official, probationary: about.probationary }),
  );
  const sections = [
    { href: '/dang-vien/vao-duoc', label: t('access') },
    { href: '/dang-phi', label: t('dues') },
    { href: '/dang-vien/to-dang', label: t('groups') },
    { href: '/dang-vien/ban-giao', label: t('handover') },
  ];
</script>

<CellPage title={(cell && about?.name) || t('members')} detail={counts}>
  {#snippet acts()}
    {#if !cell && own.leads}
      <Sections label={t('members.work')} {sections} />
    {/if}
  {/snippet}
  {#if cell}
    <Members {cell} onchange={cells.reload} />
  {:else}
    <ForLeaders><Members cell={own.id} onchange={cells.reload} /></ForLeaders>
  {/if}
</CellPage>
