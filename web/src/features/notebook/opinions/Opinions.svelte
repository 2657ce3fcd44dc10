<!-- A member writes to the secretary; the leaders answer. Both find the committee's page here. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { opinions as words } from '$texts/vi/opinions';
  import Write from './Write.svelte';

  const t = texts(words);
  const own = resource(() => get(`/api/cells/${cell.id}/opinions/own`));
  const title = $derived(t(cell.leads ? 'leader.title' : 'title'));
  const send = async (text: string) =>
    (own.value = await post(`/api/cells/${cell.id}/opinions`, { text }));

  /** Reading the answers here is reading their notice. After a failure it just stays unread. */
  async function markAnswersSeen() {
    const { notices } = await get('/api/me/notices');
    const ids = notices.filter(({ link }) => link === '/y-kien').map(({ id }) => id);
    if (ids.length) await post('/api/me/notices/seen', { ids });
  }
  const showsAnswer = $derived(!cell.leads && !!own.value?.opinions.some((one) => one.answered_at));
  $effect(() => {
    if (showsAnswer) markAnswersSeen().catch(() => {});
  });
</script>

<svelte:head><title>{title}</title></svelte:head>

{#snippet above(href: string)}
  {#if href}
    <p>
      <a {href} target="_blank" rel="noreferrer">{t('above')}</a>
      <span class="meta">{t('above.how')}</span>
    </p>
  {/if}
{/snippet}

<main class="page">
  <h1>{title}</h1>
  {#if cell.leads}<Lazy of={() => import('./Received.svelte')} given={{}} />{/if}
  <Loaded of={own}>
    {#snippet children({ opinions, committee_page })}
      {#if cell.leads}{@render above(committee_page)}
      {:else}<Write to="" {opinions} onsend={send}>{@render above(committee_page)}</Write>{/if}
    {/snippet}
  </Loaded>
</main>

<style>
  a {
    display: block;
    padding: 12px 0;
    font-weight: 600;
  }
</style>
