<!-- The papers that the reader may open, under the session or the notice that they came with. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { cellPages } from '$texts/vi/cell-pages';
  import DocumentRow from './DocumentRow.svelte';

  const t = texts(cellPages);
  let most = $state(50);
  const library = resource(() => post(`/api/cells/${cell.id}/library`, { most }));
  const sourceOf = (one: { session_id: string; notice_id: string }) =>
    one.session_id || one.notice_id;
</script>

<Loaded of={library}>
  {#snippet children({ papers, more })}
    {#each new Map(papers.map((one) => [sourceOf(one), one])) as [source, first] (source)}
      <section>
        <h2>{first.title}</h2>
        <p class="meta">
          {t(first.notice_id ? 'papers.notice' : 'papers.session', { day: day(first.at) })}
        </p>
        <Card rows>
          {#each papers.filter((one) => sourceOf(one) === source) as document (document.id)}
            <DocumentRow {document} href="/tai-lieu/{document.id}" />
          {/each}
        </Card>
      </section>
    {:else}
      <p class="second">{t('papers.none')}</p>
    {/each}
    {#if more}<Button onclick={() => (most *= 3)}>{t('papers.earlier')}</Button>{/if}
  {/snippet}
</Loaded>

<style>
  h2 {
    overflow-wrap: anywhere;
  }
  section > p {
    margin-bottom: 8px;
  }
</style>
