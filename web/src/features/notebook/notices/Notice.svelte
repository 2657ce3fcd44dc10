<!-- One notice. Opening this page tells its sender that it was read. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { notices } from '$texts/vi/notices';
  import Typed from './Typed.svelte';

  let { notice }: { notice: string } = $props();
  const t = texts(notices);
  const opened = resource(() => post(`/api/me/notices/${notice}/open`));
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="page">
  <h1>{opened.value?.title ?? t('title')}</h1>
  <Loaded of={opened}>
    {#snippet children({ issuer, author, text, sent_at })}
      <p class="meta">
        {t('from', { issuer, day: day(sent_at) })}<br />{t('by', { name: author })}
      </p>
      <Typed {text} />
      <hr class="rule" />
      <p class="meta">{t('receipt')}</p>
    {/snippet}
  </Loaded>
  <Button href="/thong-bao">{t('all')}</Button>
</main>

<style>
  h1 {
    overflow-wrap: anywhere;
  }
</style>
