<!-- The page of a session's issued documents: their list, or one of them by name. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { get } from '$lib/api/client';
  import type { IssuedDocument } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Due from './Due.svelte';
  import { named, standing, t } from './issued';
  import DocumentDetail from './DocumentDetail.svelte';

  let { id, name = '' }: { id: string; name?: string } = $props();
  const base = $derived(`/api/sessions/${id}/issued` as const);
  const all = resource(() => get(base));
  const former = $derived(!!all.value?.former);
  /** A former member's access ends with their last signature. */
  const finished = $derived(former && !all.value?.documents.length);
  all.poll(() => !finished && 5000);
  const list = $derived(`/phien/${id}/van-ban`);
  const chosen = $derived(all.value?.documents.find((one) => one.name === name));
</script>

{#snippet group(label: string, documents: IssuedDocument[])}
  {#if documents.length}
    <h2>{label}</h2>
    <Card rows>
      {#each documents as one (one.name)}
        {const { kind, words } = $derived(standing(one))}
        <a href="{list}/{one.name}">
          <div>
            <b>{named(one)}</b>
            {#if one.about}<span class="meta">{one.about}</span>{/if}
            <span class={kind}>{words}</span>
          </div>
          <ChevronRight size={22} />
        </a>
      {/each}
    </Card>
  {/if}
{/snippet}

<main class={{ wide: chosen }}>
  <Loaded of={all}>
    {#snippet children(value)}
      {#if value.sealing}<Banner kind="quiet" title={t('sealing')} />{/if}
      {#if finished}
        <Banner kind="ok" title={t('former.done')} />
      {:else if chosen}
        <h2>{named(chosen)}</h2>
        <DocumentDetail
          one={chosen}
          all={value}
          {base}
          {list}
          onchange={(now) => (all.value = now)}
        />
      {:else}
        {#if name && !value.sealing && !former}<Banner title={t('unknown')} />{/if}
        {#if former}<p><b>{value.title}</b></p>{/if}
        <Due of={value} />
        {@render group(
          t('owed'),
          value.documents.filter((one) => one.owed),
        )}
        {@render group(
          t('others'),
          value.documents.filter((one) => !one.owed),
        )}
        {#if !value.documents.length}<p class="second">{t('none')}</p>{/if}
      {/if}
    {/snippet}
  </Loaded>
</main>

<style>
  main {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 16px;
    width: 100%;
    max-width: 560px;
    margin: 0 auto;
    padding: 16px var(--side);
  }
  .wide {
    max-width: 1366px;
  }
  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding: 12px 16px;
    color: inherit;
    font-weight: inherit;
    text-decoration: none;
    outline-offset: -3px;
  }
  a + a {
    border-top: 1px solid var(--line);
  }
  div {
    display: grid;
    overflow-wrap: anywhere;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
    font-weight: 600;
  }
  .quiet {
    color: var(--ink-2);
  }
</style>
