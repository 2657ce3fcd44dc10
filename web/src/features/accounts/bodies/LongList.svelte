<!-- Rows of a list that can have thousands: the first few, and more on request. -->
<script lang="ts" generics="T">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { bodies } from '$texts/vi/bodies';

  interface Props {
    items: readonly T[];
    key: (item: T) => unknown;
    /** The content of an item's `li`. */
    row: Snippet<[T]>;
    first?: number;
  }
  let { items, key, row, first = 40 }: Props = $props();
  const t = texts(bodies);
  const STEP = 100;
  let more = $state(0);
  const hidden = $derived(items.length - first - more);
</script>

{#if items.length}
  <Rows>
    {#each items.slice(0, first + more) as item (key(item))}<li>{@render row(item)}</li>{/each}
  </Rows>
{:else}
  <p class="second" role="status">{t('nothing')}</p>
{/if}
{#if hidden > 0}
  <div><Button small onclick={() => (more += STEP)}>{t('more', { n: hidden })}</Button></div>
{/if}
