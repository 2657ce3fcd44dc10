<!-- The header of a member's page: the brand at the left, the page's own content at the right. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import { texts } from '$lib/i18n';
  import { ui } from '$texts/vi/ui';

  interface Props {
    /** Where "Quay lại" leads; without it the brand is shown. */
    back?: string;
    end?: Snippet;
  }
  let { back = '', end }: Props = $props();
  const t = texts(ui);
</script>

<header class={{ inner: back }}>
  {#if back}
    <a href={back} class="back"><ChevronLeft size={22} />{t('back')}</a>
  {:else}
    <span class="brand"><i></i>{t('brand')}</span>
  {/if}
  {#if end}<div class="end">{@render end()}</div>{/if}
</header>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 12px;
    min-height: 48px;
  }
  .brand {
    display: inline-flex;
    flex-direction: column;
    gap: 6px;
    font-size: 1.25rem;
    font-weight: 700;
    line-height: 1.3;
  }
  .brand i {
    width: 36px;
    height: 4px;
    border-radius: 1px;
    background: var(--gold);
  }
  .back {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    min-height: 48px;
    margin-left: -4px;
    padding: 4px 10px 4px 4px;
    font-weight: 600;
    font-size: 1.0625rem;
    text-decoration: none;
  }
</style>
