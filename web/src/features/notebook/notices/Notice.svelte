<!-- One notice. Opening this page tells its sender that it was read. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { notices } from '$texts/vi/notices';
  import DocumentRow from '$features/documents/papers/DocumentRow.svelte';
  import Typed from './Typed.svelte';
  import UnreadyFile from './UnreadyFile.svelte';

  let { notice }: { notice: string } = $props();
  const t = texts(notices);
  const opened = resource(() => post(`/api/me/notices/${notice}/open`));
  opened.poll(() => !!opened.value?.files.some((one) => !one.pages && !one.unreadable) && 5000);
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="page">
  <h1>{opened.value?.title ?? t('title')}</h1>
  <Loaded of={opened}>
    {#snippet children({ issuer, author, text, sent_at, files })}
      <p class="meta">
        {t('from', { issuer, day: day(sent_at) })}<br />{t('by', { name: author })}
      </p>
      <Typed {text} />
      {#each files as file (file.id)}
        {#if file.pages}
          <Card rows>
            <DocumentRow document={file} href="/tai-lieu/{file.id}?thong-bao={notice}" />
          </Card>
        {:else}<UnreadyFile unreadable={file.unreadable} />{/if}
      {/each}
      <hr class="rule" />
      <p class="meta">
        {t('receipt')}
        {#if files.length}{t('receipt.files')}{/if}
      </p>
    {/snippet}
  </Loaded>
  <Button href="/thong-bao">{t('all')}</Button>
</main>

<style>
  h1 {
    overflow-wrap: anywhere;
  }
</style>
