<!-- Back and on through a paper, with the page between the two buttons. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/reader';

  let { page, pages, onstep }: { page: number; pages: number; onstep: (by: 1 | -1) => void } =
    $props();
</script>

<div>
  <ToolButton onclick={() => onstep(-1)}><ChevronLeft size={20} />{t('previous')}</ToolButton>
  <span aria-live="polite">{t('page', { page, pages })}</span>
  <ToolButton onclick={() => onstep(1)}>{t('next')}<ChevronRight size={20} /></ToolButton>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
  }
  span {
    padding: 0 4px;
    color: var(--ink-2);
    font-size: 1rem;
  }
</style>
