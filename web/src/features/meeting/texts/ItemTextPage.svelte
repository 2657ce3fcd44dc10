<!-- The page of one agenda item's text: its authors edit it, and everybody else reads it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Header from '$lib/ui/Header.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import TextSize from '$lib/ui/TextSize.svelte';
  import { t } from '$texts/vi/item-text';
  import ItemText from './ItemText.svelte';

  let { id, item }: { id: string; item: string } = $props();
  const prepared = resource(() => get(`/api/sessions/${id}/texts/${item}`));
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="page">
  <Header back="/phien/{id}">
    {#snippet end()}
      {#if prepared.value && !prepared.value.may_edit}<TextSize />{/if}
    {/snippet}
  </Header>
  <Loaded of={prepared}>
    {#snippet children(text)}
      <div>
        <h1>{t('item', { label: text.label, title: text.title })}</h1>
        {#if text.presenter_name}
          <p class="second">{t('presenter', { name: text.presenter_name })}</p>
        {/if}
      </div>
      {#if text.may_edit}
        <Lazy of={() => import('./ItemTextForm.svelte')} given={{ session: id, item, text }} />
      {:else}
        <div class="text"><ItemText parts={text.parts} /></div>
      {/if}
    {/snippet}
  </Loaded>
</main>

<style>
  .page {
    max-width: 760px;
    padding-bottom: 0;
  }
  h1 {
    overflow-wrap: anywhere;
  }
  .text {
    margin: 0 -10px 24px;
  }
</style>
