<!-- The place "Văn bản": the signed documents and the papers that the reader may see, the newest first. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import { named } from './issuing/issued';
  import CellPage from '$lib/ui/CellPage.svelte';
  import LinkRows from '$lib/ui/LinkRows.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import { byYear } from '$features/session/years';

  let { part = '' }: { part?: string } = $props();
  const t = texts(cellPages);
  const papers = $derived(part === 'tai-lieu');
  const sections = $derived([
    { href: '/van-ban', label: t('documents.signed'), current: !papers },
    { href: '/van-ban/tai-lieu', label: t('papers'), current: papers },
  ]);
  const signed = resource(() => (papers ? null : get('/api/me/documents')));
  const documents = $derived(
    signed.value?.documents.filter((one) => cell.lists(one.cell_id)) ?? [],
  );
</script>

{#if part === 'so'}
  <Lazy of={() => import('./Numbering.svelte')} given={{}} />
{:else}
  <CellPage title={t('documents')}>
    {#snippet acts()}
      {#if cell.leads}
        <div style:display="flex" style:flex-wrap="wrap" style:gap="8px">
          <Button small href="/van-ban/so">{t('numbering')}</Button>
          <Button small href="/tong-ket">{t('review')}</Button>
        </div>
      {/if}
    {/snippet}
    <Sections label={t('documents')} {sections} />
    {#if papers}
      <Lazy of={() => import('./papers/LibraryPapers.svelte')} given={{}} />
    {:else}
      <Loaded of={signed}>
        {#snippet children()}
          {#each byYear(documents, (one) => one.held_at) as [year, rows] (year)}
            <LinkRows
              title={t('documents.year', { year })}
              {rows}
              href={(one) => `/phien/${one.session_id}/van-ban/${one.name}`}
            >
              {#snippet children(one)}
                <b>{named(one)}</b>
                <span class="meta">{one.session_title}, {day(one.held_at)}</span>
              {/snippet}
            </LinkRows>
          {:else}
            <p class="second">{t('documents.none')}</p>
          {/each}
        {/snippet}
      </Loaded>
    {/if}
  </CellPage>
{/if}
