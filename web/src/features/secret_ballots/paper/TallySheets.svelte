<!-- The photographs of tally sheets beside their figures, for the officer to compare. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import type { DossierUrl } from '$lib/api/routes';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/paper';

  let { base }: { base: DossierUrl } = $props();
  const found = resource(() => get(`${base}/tally-sheets`));
</script>

{#each found.value?.sheets ?? [] as sheet (sheet.seq)}
  <details>
    <summary>{t('photo')}: {sheet.text}</summary>
    {#each sheet.figures as line, at (at)}<p>{line}</p>{/each}
    <img src="data:image/jpeg;base64,{sheet.jpeg}" alt={t('photo')} />
  </details>
{/each}
<ErrorText text={found.error} />

<style>
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
  p::first-letter {
    text-transform: uppercase;
  }
  img {
    max-width: 100%;
    margin-top: 8px;
    border: 1px solid var(--line);
  }
</style>
