<!-- Under a field whose text goes into documents: which characters will not stay as typed. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { characterChanges } from '$lib/i18n/characters';
  import { characters } from '$texts/vi/characters';

  let { text = '' }: { text?: string } = $props();
  const t = texts(characters);
  const { converted, unreadableAfter, unprintable } = $derived(characterChanges(text));
  const listed = (signs: string[]) => signs.slice(0, 12).join(' ') + (signs[12] ? ' …' : '');
</script>

{#if converted.length || unprintable.length || unreadableAfter !== null}
  <div role="status">
    {#if converted.length}<p>{t('converted', { signs: listed(converted) })}</p>{/if}
    {#if unreadableAfter !== null}
      <p>{unreadableAfter ? t('unreadable', { words: unreadableAfter }) : t('unreadableFirst')}</p>
    {/if}
    {#if unprintable.length}<p>{t('unprintable', { signs: listed(unprintable) })}</p>{/if}
  </div>
{/if}

<style>
  div {
    padding: 8px 12px;
    border-radius: var(--r-small);
    background: var(--warn-tint);
    font-size: 1rem;
    overflow-wrap: anywhere;
  }
</style>
