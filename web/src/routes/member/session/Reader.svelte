<!-- A PDF as pictures of its pages, one at a time; the last page reached is the read mark. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import ZoomIn from '@lucide/svelte/icons/zoom-in';
  import ZoomOut from '@lucide/svelte/icons/zoom-out';
  import Button from '$lib/ui/Button.svelte';
  import { post } from '$lib/api/client';
  import type { Document } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { member } from '$texts/vi/member';

  interface Props {
    session: string;
    document: Document;
    onread?: (page: number) => void;
  }
  let { session, document, onread }: Props = $props();
  const t = texts(member);
  // svelte-ignore state_referenced_locally
  let page = $state(Math.min(Math.max(1, document.my_last_page), document.pages));
  let large = $state(false);
  let shown = $state<'loading' | 'shown' | 'failed'>('loading');
  let attempt = $state(0);
  const base = $derived(`/api/sessions/${session}/documents/${document.id}` as const);
  // svelte-ignore state_referenced_locally
  let reached = document.my_last_page;

  function turn(by: number) {
    page = Math.min(document.pages, Math.max(1, page + by));
    shown = 'loading';
  }

  async function arrived() {
    shown = 'shown';
    if (page <= reached) return;
    reached = page;
    onread?.(page);
    // The mark can wait for a better connection: it is sent again with the next page.
    await post(`${base}/read`, { page }).catch(() => (reached = Math.min(reached, page - 1)));
  }
</script>

<div class="reader">
  <!-- A scrolling region must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class={['paper', { large }]}
    tabindex="0"
    role="region"
    aria-label={t('page', { page, pages: document.pages })}
  >
    {#key `${page}-${attempt}`}
      <img
        src="{base}/pages/{page}"
        alt={t('pagePicture', { name: document.name, page, pages: document.pages })}
        onload={arrived}
        onerror={() => (shown = 'failed')}
        class={{ hidden: shown === 'failed' }}
      />
    {/key}
    {#if shown === 'loading'}<p class="meta" role="status">{t('loadingPage')}</p>{/if}
    {#if shown === 'failed'}
      <p role="alert">{t('pageFailed')}</p>
      <Button small onclick={() => attempt++}>{t('retry')}</Button>
    {/if}
  </div>
  <nav>
    <Button
      kind="quiet"
      small
      onclick={() => turn(-1)}
      blocked={page > 1 ? '' : t('page', { page, pages: document.pages })}
      quietReason
      lock={false}
    >
      {#snippet icon()}<ChevronLeft size={20} />{/snippet}
      {t('previousPage')}
    </Button>
    <span>{t('page', { page, pages: document.pages })}</span>
    <Button
      kind="quiet"
      small
      onclick={() => turn(1)}
      blocked={page < document.pages ? '' : t('page', { page, pages: document.pages })}
      quietReason
      lock={false}
    >
      {#snippet icon()}<ChevronRight size={20} />{/snippet}
      {t('nextPage')}
    </Button>
    <Button kind="quiet" small onclick={() => (large = !large)}>
      {#snippet icon()}{#if large}<ZoomOut size={20} />{:else}<ZoomIn size={20} />{/if}{/snippet}
      {large ? t('zoomOut') : t('zoomIn')}
    </Button>
    <a href="{base}/file" download={document.name}>{t('download')}</a>
  </nav>
</div>

<style>
  .reader {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .paper {
    overflow: auto;
    min-height: 240px;
    padding: 12px;
    border-radius: var(--r-control);
    background: var(--sunken);
  }
  img {
    display: block;
    width: 100%;
    background: #fff;
    box-shadow: var(--shadow-float);
  }
  .large img {
    width: 200%;
  }
  .hidden {
    display: none;
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: 8px 12px;
  }
  nav span {
    font-weight: 600;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 48px;
    font-weight: 600;
  }
</style>
