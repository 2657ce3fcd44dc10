<!-- Links to the bodies directly below one. A search looks at all below it, ended ones too. -->
<script lang="ts">
  import type { ManagedBody } from '$lib/api/types';
  import { existing, labelsOf, matchesBody, subtree } from './tree';
  import { texts } from '$lib/i18n';
  import Chip from '$lib/ui/Chip.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { bodies } from '$texts/vi/bodies';
  import { addressOf, cellsWithin, SHORT } from './changes';
  import LongList from './LongList.svelte';

  let { all, parent }: { all: ManagedBody[]; parent: string } = $props();
  const t = texts(bodies);
  let typed = $state('');
  const within = $derived(subtree(all, parent));
  const below = $derived(all.filter(({ id }) => id !== parent && within.has(id)));
  const found = $derived(
    below.filter((one) => (typed.trim() ? matchesBody(one, typed) : one.parent_id === parent)),
  );
  const labels = $derived(labelsOf(found.length ? all : []));
</script>

{#if below.length > SHORT}<Field label={t('lower.find')} type="search" bind:value={typed} />{/if}
<LongList items={found} key={(one) => one.id} first={20}>
  {#snippet row(one)}
    <div><a href={addressOf(one.id)}>{typed ? labels.get(one.id) : one.name}</a></div>
    {#if one.until}
      <Chip>{t('chip.ended')}</Chip>
    {:else}
      <span class="meta">{t('count', { n: cellsWithin(existing(all), one.id) })}</span>
    {/if}
  {/snippet}
</LongList>

<style>
  a {
    display: flex;
    align-items: center;
    min-height: 48px;
    margin-block: -8px;
    font-weight: 600;
  }
</style>
