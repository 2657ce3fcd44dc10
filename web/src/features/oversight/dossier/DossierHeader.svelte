<!-- The dossier's one header line: the way back, which session it is, and its tabs. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import type { Snippet } from 'svelte';
  import type { Dossier } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { desk } from '$texts/vi/desk';

  let { dossier, children }: { dossier: Dossier; children: Snippet } = $props();
  const t = texts(desk);
  const when = $derived(
    dossier.started_at
      ? t('dossier.when', {
          title: dossier.title,
          day: day(dossier.started_at),
          from: clock(dossier.started_at),
          to: dossier.closed_at ? clock(dossier.closed_at) : '',
        })
      : dossier.title,
  );
</script>

<header>
  <Button small href="/cap-tren">
    {#snippet icon()}<ChevronLeft size={20} />{/snippet}
    <span>{t('dossier.back')}</span>
  </Button>
  <div>
    <h1>{t('dossier.title', { cell: dossier.cell_name })}</h1>
    <p class="meta">{when}</p>
  </div>
  {@render children()}
</header>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 16px;
    min-height: 64px;
    padding: 0 24px;
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  div {
    flex: 1 1 14rem;
    min-width: 0;
    padding: 6px 0;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  h1 {
    font-size: 1.125rem;
    font-weight: 600;
  }
  header :global([role='tablist']) {
    align-self: stretch;
    border: 0;
  }
  header :global([role='tab']) {
    padding-inline: 10px;
  }
  @media (max-width: 599px) {
    header {
      column-gap: 12px;
      padding: 0 12px;
    }
    header :global(.button) {
      gap: 0;
      padding-inline: 12px;
    }
    span {
      font-size: 0;
    }
    header :global([role='tablist']) {
      flex-wrap: wrap;
      width: 100%;
    }
    header :global([role='tab']) {
      flex: 1 1 auto;
      justify-content: center;
      gap: 2px;
      min-width: 44px;
      padding: 2px;
      font-size: 1rem;
      line-height: 1.2;
    }
  }
</style>
