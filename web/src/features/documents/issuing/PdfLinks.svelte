<!-- A document's PDF: the newest signed version first, then a newer one that awaits signatures. -->
<script lang="ts">
  import type { IssuedVersion } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import { isSigned, pdfLabel, t } from './issued';

  /** The newest version comes first. */
  let { versions }: { versions: IssuedVersion[] } = $props();
  const newest = $derived(versions[0]);
  const signed = $derived(versions.find(isSigned));
</script>

{#if signed && signed !== newest}
  <Button small href="{signed.url}.pdf" download="">
    {t('pdf.signed.earlier', { n: signed.version })}
  </Button>
{/if}
{#if newest}
  <Button small kind={newest === signed ? undefined : 'quiet'} href="{newest.url}.pdf" download="">
    {pdfLabel(newest)}
  </Button>
{/if}
