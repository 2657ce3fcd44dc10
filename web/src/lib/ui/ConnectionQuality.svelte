<!-- Connection quality as bars and a word. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { later } from '$texts/vi/ui-later';
  import ConnectionBars, { type Quality } from './ConnectionBars.svelte';

  let { line }: { line: Quality } = $props();
  const t = texts(later);
  const words = {
    good: t('line.good'),
    fair: t('line.fair'),
    poor: t('line.poor'),
    none: t('line.none'),
  };
</script>

<span class="line"><ConnectionBars {line} /> {words[line]}</span>

<style>
  .line {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    white-space: nowrap;
  }
</style>
