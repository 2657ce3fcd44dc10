<!-- A place where the text may differ from the original, with the original's words and picture. -->
<script lang="ts">
  import { t } from '$texts/vi/reader';
  import type { Doubt, Paper } from './paper';
  import PassagePicture from './PassagePicture.svelte';

  let { doubt, paper }: { doubt: Doubt; paper?: Paper } = $props();
</script>

<div class="doubt" role="note" tabindex="-1" data-doubt={doubt.kind}>
  <b>{t(`doubt.${doubt.kind}`)}</b>
  {#if doubt.original}{t('doubt.original', { words: doubt.original })}{/if}
  {#if paper && doubt.page}<PassagePicture {paper} page={doubt.page} box={doubt.box} />{/if}
</div>

<style>
  .doubt {
    margin: 0.3em 0;
    padding: 6px 10px 8px;
    border-radius: var(--r-small);
    background: var(--warn-tint);
    font-size: max(1rem, 0.75em);
    text-indent: 0;
  }
  b {
    color: var(--warn);
  }
</style>
