<!-- For the officer: no program reads the photograph, so it stands beside the figures. -->
<script lang="ts">
  import { get, sentence } from '$lib/api/client';
  import type { TallySheets } from '$lib/api/types';
  import { t } from '$texts/vi/paper';

  let { base }: { base: string } = $props();
</script>

{#await get<TallySheets>(`${base}/tally-sheets`) then { sheets }}
  {#each sheets as sheet (sheet.seq)}
    <details>
      <summary>{t('photo')}: {sheet.text}</summary>
      {#each sheet.figures as line, at (at)}<p>{line}</p>{/each}
      <img src="data:image/jpeg;base64,{sheet.jpeg}" alt={t('photo')} />
    </details>
  {/each}
{:catch error}
  <p role="status">{sentence(error)}</p>
{/await}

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
