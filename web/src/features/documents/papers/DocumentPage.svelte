<!-- The page on which a member reads one paper of a session, or of the library. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { router } from '$lib/browser/router.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Header from '$lib/ui/Header.svelte';
  import { member } from '$texts/vi/member';
  import { t } from '$texts/vi/reader';
  import OwnReader from './OwnReader.svelte';
  import type { ListedPaper } from './paper';

  let { id = '', document: wanted }: { id?: string; document: string } = $props();
  const m = texts(member);
  const papers = resource<ListedPaper[]>(async () =>
    id ? (await get(`/api/sessions/${id}`)).documents : [await get(`/api/papers/${wanted}`)],
  );
  const found = $derived(papers.value?.find((one) => one.id === wanted));
  const query = $derived(new URLSearchParams(router.search));
  const hit = $derived(Math.max(0, parseInt(query.get('trang') ?? '') || 0));
  const back = $derived.by(() => {
    if (id) return `/phien/${id}`;
    const notice = query.get('thong-bao');
    return notice ? `/thong-bao/${encodeURIComponent(notice)}` : '/van-ban/tai-lieu';
  });
</script>

{#if found}
  <main class="reading">
    <div class="top">
      <Header {back} />
      <h1>{found.name}</h1>
    </div>
    {#key found.id}<OwnReader session={id} document={found} {hit} />{/key}
  </main>
{:else}
  {#if papers.error}<Banner title={papers.error} urgent />{/if}
  <main class="page">
    <Header {back} />
    {#if papers.value}<h1>{m('documentGone')}</h1>
    {:else if !papers.error}<p class="second" role="status">{t('loading')}</p>{/if}
  </main>
{/if}

<style>
  .reading {
    display: flex;
    flex-direction: column;
    flex: 1;
    contain: size;
    min-height: 24rem;
    background: var(--surface);
  }
  .top {
    display: flex;
    align-items: center;
    gap: 0 8px;
    padding: 4px 16px 0;
  }
  .top > :global(header) {
    flex: none;
    max-width: 60%;
  }
  h1 {
    min-width: 0;
    font-size: 1.0625rem;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
</style>
