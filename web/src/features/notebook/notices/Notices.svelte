<!-- A member's notices. Leaders also have those they sent, and the committee's dispatches. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { router } from '$lib/browser/router.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Sections from '$lib/ui/Sections.svelte';
  import { notices } from '$texts/vi/notices';
  import OwnNotices from './OwnNotices.svelte';

  const t = texts(notices);
  const PARTS = [
    ['received', '/thong-bao'],
    ['sent', '/thong-bao/gui'],
    ['above', '/thong-bao/cap-tren'],
  ] as const;
  const part = $derived(cell.leads && PARTS.find(([, href]) => href === router.path)?.[0]);
  const sections = $derived(
    PARTS.map(([name, href]) => ({ href, label: t(name), current: name === (part || 'received') })),
  );

  // The notice of a dispatch names its cell, because a person may belong to several.
  $effect.pre(() => {
    const named = new URLSearchParams(router.search).get('chi-bo');
    if (named) untrack(() => cell.choose(named));
  });
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="page wide">
  <h1>{t('title')}</h1>
  {#if cell.leads}<Sections label={t('title')} {sections} />{/if}
  {#if part === 'sent'}<Lazy of={() => import('./CellNotices.svelte')} given={{}} />
  {:else if part === 'above'}
    <Lazy
      of={() => import('$features/oversight/dispatches/Received.svelte')}
      given={{ cell: cell.id }}
    />
  {:else}<OwnNotices />{/if}
</main>
