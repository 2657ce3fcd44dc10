<!-- One subject of the check before the minutes. Each `div` in it is a finding with its button. -->
<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { Snippet } from 'svelte';
  import { t } from '$texts/vi/closing-check';

  let { title, open, children }: { title: string; open: boolean; children: Snippet } = $props();
</script>

<div class="subject">
  <h3 class={{ open }}>
    {#if open}<TriangleAlert size={20} />{:else}<CircleCheck size={20} />{/if}
    {title}{#if open}<span class="sr">: {t('open')}</span>{/if}
  </h3>
  <div class="findings">{@render children()}</div>
</div>

<style>
  .subject,
  .findings > :global(div) {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 4px 12px;
  }
  .subject:not(:first-child) {
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  h3 {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: 0 1 11.5rem;
    font-size: 1rem;
    color: var(--ok);
  }
  .open {
    color: var(--warn);
  }
  .findings {
    display: grid;
    gap: 8px;
    flex: 1 1 20rem;
    overflow-wrap: anywhere;
  }
  .findings :global(p) {
    flex: 1 1 12rem;
  }
</style>
