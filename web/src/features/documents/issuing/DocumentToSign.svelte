<!-- One of the documents that are signed together. It reports when its text is on the screen. -->
<script lang="ts">
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import { t } from '$texts/vi/sign-all';
  import Changes from './Changes.svelte';
  import { named } from './issued';
  import type { Signable } from './to-sign';

  interface Props {
    signable: Signable;
    /** The document's own page. */
    href: string;
    onseen: () => void;
  }
  let { signable, href, onseen }: Props = $props();
  // Derived on its own, so that a poll does not load the same document again.
  const url = $derived(signable.url);
  const version = $derived(signable.one.versions[0]);
  let loadedHash = $state('');
  let onScreen = $state(false);

  $effect(() => {
    if (onScreen && loadedHash === signable.sha256) onseen();
  });

  function watch(element: HTMLElement) {
    const observer = new IntersectionObserver(
      (entries) => (onScreen = !!entries.at(-1)?.isIntersecting),
      { rootMargin: '-25% 0px' }, // an edge of the page is not enough
    );
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<div id="van-ban-{signable.one.name}">
  <h2 class="sr">{named(signable.one)}</h2>
  {#if version}
    <Changes {version} framed />
  {:else}
    <p class="second">{t('draft')} <a {href}>{t('edit')}</a></p>
  {/if}
  <div {@attach watch}>
    {#key signable.sha256}
      <DocumentView
        {url}
        label={named(signable.one)}
        onshown={() => (loadedHash = signable.sha256)}
      />
    {/key}
  </div>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
</style>
