<!-- Covers a page whose text another program keeps changing (see text-guard.ts). It never
     changes, so that it may be translated itself. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { rewritten } from '$texts/vi/rewritten';
  import Button from './Button.svelte';

  const t = texts(rewritten);
</script>

<main class="page" role="alert">
  <h1>{t('title')}</h1>
  <p>{t('why')}</p>
  <p>{t('how')}</p>
  <Button kind="primary" onclick={() => location.reload()}>{t('reload')}</Button>
</main>

<style>
  main {
    position: fixed;
    inset: 0;
    z-index: 10;
    max-width: none;
    overflow: auto;
    background: var(--paper);
  }
</style>
