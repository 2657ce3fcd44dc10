<!-- The search field of the top bar. It leads to the search page. -->
<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import { texts } from '$lib/i18n';
  import { go } from '$lib/browser/router.svelte';
  import { frame } from '$texts/vi/frame';

  /** What the reader finds besides papers. */
  let { finds }: { finds: 'people' | 'cells' | 'papers' } = $props();
  const t = texts(frame);
  let words = $state('');

  function search(event: Event) {
    event.preventDefault();
    go('/tim-kiem');
    // What somebody looks for stands in no address.
    const text = words.trim();
    if (text) history.replaceState({ ...history.state, search: { text, kind: 'all' } }, '');
    words = '';
  }
</script>

<form role="search" onsubmit={search}>
  <Search size={20} />
  <input
    type="search"
    aria-label={t('search')}
    placeholder={t(`search.${finds}`)}
    bind:value={words}
  />
</form>

<style>
  form {
    position: relative;
    display: flex;
    align-items: center;
    color: var(--ink-3);
  }
  form :global(svg) {
    position: absolute;
    left: 14px;
    pointer-events: none;
  }
  input {
    width: 16.5rem;
    min-height: 48px;
    padding: 0 8px 0 42px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-small);
    background: none;
    color: var(--ink);
    font-size: 1rem;
  }
  input::placeholder {
    color: var(--ink-3);
  }
</style>
