<!-- The text of the item under way, as the stage shows it. -->
<script lang="ts">
  import { t } from '$texts/vi/item-text';
  import type { ContentProps } from '../stage/content';
  import ItemText from './ItemText.svelte';

  let { live, passive = false }: ContentProps = $props();
  const text = $derived(live.view?.item_text);
  const item = $derived(
    live.view?.items.find((one) => one.item.id === live.view?.current_item)?.item,
  );
</script>

{#if text && item}
  <div class={{ passive }}>
    <!-- The hall's display has the item's title above the stage. -->
    <ItemText
      title={passive ? '' : t('item', { label: item.label, title: item.title })}
      presenter={text.presenter_name}
      parts={text.parts}
    />
  </div>
{/if}

<style>
  div {
    max-width: 56rem;
    margin-inline: auto;
    padding: 12px 6px;
    color: var(--ink);
  }
  .passive {
    max-width: none;
  }
  .passive :global(article) {
    font-size: 2.2vw;
  }
</style>
