<!-- The place "Buổi họp": the list; for leaders also the calendar and what online sessions need. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import CellPage from '$lib/ui/CellPage.svelte';
  import ForLeaders from '$lib/ui/ForLeaders.svelte';
  import SessionList from './SessionList.svelte';

  const t = texts(cellPages);
  const PARTS = [
    ['list', '/buoi-hop'],
    ['calendar', '/buoi-hop/lich'],
    ['permit', '/buoi-hop/truc-tuyen'],
  ] as const;
  // The page is made anew for each address.
  const part = PARTS.find(([, href]) => href === router.path)?.[0] ?? 'list';
  const sections = PARTS.map(([one, href]) => ({ href, label: t(one), current: one === part }));
</script>

<CellPage title={t('sessions')}>
  {#snippet acts()}
    {#if cell.leads}
      <Button small kind={part === 'list' ? 'primary' : 'second'} href="/buoi-hop/moi">
        {#snippet icon()}<Plus size={22} />{/snippet}
        {t('new')}
      </Button>
    {/if}
  {/snippet}
  {#if cell.leads}<Sections label={t('sections')} {sections} />{/if}
  {#if part === 'list'}
    <SessionList />
  {:else}
    <ForLeaders>
      {#if part === 'calendar'}
        <Lazy of={() => import('../followup/Calendar.svelte')} given={{ cell: cell.id }} />
      {:else}
        <Lazy of={() => import('./Permits.svelte')} given={{ cell: cell.id }} />
      {/if}
    </ForLeaders>
  {/if}
</CellPage>
