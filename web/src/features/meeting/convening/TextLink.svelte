<!-- Leads a leader to an item's text, and says whether there is one. -->
<script lang="ts">
  import type { SessionDetail } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { convene } from '$texts/vi/convene';

  let { session, item }: { session: SessionDetail; item: string } = $props();
  const t = texts(convene);
  const stored = $derived(session.items.find(({ id }) => id === item));
  const written = $derived(!!session.items_with_text?.includes(item));
</script>

{#if stored && (written || session.items_taking_text?.includes(item))}
  <a class={{ written }} href="/phien/{session.id}/noi-dung/{item}">
    {t(written ? 'draft.item.text' : 'draft.item.write')}
    <span class="sr">({t('draft.item', { number: stored.number })})</span>
  </a>
{/if}

<style>
  a {
    position: relative;
    display: flex;
    align-items: center;
    min-height: 44px;
    text-underline-offset: 3px;
  }
  .written {
    font-weight: 600;
    color: var(--ok);
  }
</style>
