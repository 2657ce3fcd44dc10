<!-- A document with its read mark, as a link or as a button. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import FileText from '@lucide/svelte/icons/file-text';
  import { texts } from '$lib/i18n';
  import { bytes } from '$lib/i18n/written';
  import { member } from '$texts/vi/member';
  import type { ListedPaper } from './paper';

  interface Props {
    document: ListedPaper & { late_reason?: string | null };
    href?: string;
    onclick?: () => void;
  }
  let { document, href, onclick }: Props = $props();
  const t = texts(member);
  const all = $derived(document.my_last_page >= document.pages);
</script>

{#snippet content()}
  <FileText size={24} />
  <span class="what">
    <b>{document.name}</b>
    <span class="meta">{t('pages', { pages: document.pages, size: bytes(document.size) })}</span>
    <span class={['mark', { all }]}>
      {#if all}<Check size={18} />{t('readAll')}
      {:else if document.my_last_page}{t('readPart', {
          page: document.my_last_page,
          pages: document.pages,
        })}
      {:else}{t('readNone')}{/if}
    </span>
    {#if document.late_reason}
      <span class="meta">{t('lateDocument', { reason: document.late_reason })}</span>
    {/if}
  </span>
  <ChevronRight size={20} />
{/snippet}

{#if href}
  <a {href} class="row">{@render content()}</a>
{:else}
  <button type="button" class="row" {onclick}>{@render content()}</button>
{/if}

<style>
  .row {
    display: flex;
    align-items: center;
    gap: 14px;
    width: 100%;
    min-height: 60px;
    padding: 12px 18px;
    border: 0;
    background: none;
    text-align: left;
    text-decoration: none;
  }
  .row + :global(.row) {
    border-top: 1px solid var(--line);
  }
  .what {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    overflow-wrap: anywhere;
  }
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-size: 1rem;
    font-weight: 600;
    color: var(--ink-2);
  }
  .all {
    color: var(--ok);
  }
</style>
