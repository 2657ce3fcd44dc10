<!-- The files and findings of a document's newest version, and its earlier versions in a fold. -->
<script lang="ts">
  import type { IssuedVersion } from '$lib/api/types';
  import { day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Changes from './Changes.svelte';
  import Findings from './Findings.svelte';
  import { t } from './issued';
  import PdfLinks from './PdfLinks.svelte';

  let { versions }: { versions: IssuedVersion[] } = $props();
  const [last, ...former] = $derived(versions);
</script>

{#snippet version(of: IssuedVersion)}
  <b>{t('version', { n: of.version, day: day(of.issued_at) })}</b>
  {#if of.error}<Banner title={of.error} />{/if}
  {#if of !== last}<Changes version={of} />{/if}
  <div class="files">
    <PdfLinks versions={of === last ? versions : [of]} />
    <Button small kind="quiet" href="{of.url}.docx" download="">{t('docx')}</Button>
  </div>
  <Findings version={of} />
{/snippet}

{#if last}<div class="version">{@render version(last)}</div>{/if}
{#if former.length}
  <details>
    <summary>{t('former')}</summary>
    {#each former as old (old.version)}<div class="version">{@render version(old)}</div>{/each}
  </details>
{/if}

<style>
  .version {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
  }
  .files {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
