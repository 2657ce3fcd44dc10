<!-- Who leads the cell by its own word, and who did before. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/roster';
  import type { RegisterOffices } from './register';

  let { offices }: { offices: RegisterOffices[] } = $props();
</script>

{#snippet list(some: RegisterOffices[])}
  <Rows>
    {#each some as { at, holders }, n (n)}
      <li>
        <div>
          <p class="second">{t('offices.told', { day: day(at) })}</p>
          {#each holders as { role, name, document }, m (m)}
            <b>{t(`offices.${role}`, { name })}</b>
            {#if document}<span class="meta">{t('offices.document', { document })}</span>{/if}
          {:else}
            <b>{t('offices.none')}</b>
          {/each}
        </div>
      </li>
    {/each}
  </Rows>
{/snippet}

<h2>{t('offices')}</h2>
{@render list(offices.slice(0, 1))}
{#if offices.length > 1}
  <details>
    <summary>{t('offices.earlier')}</summary>
    {@render list(offices.slice(1))}
  </details>
{/if}

<style>
  summary {
    padding-block: 12px;
    font-weight: 600;
    cursor: pointer;
  }
</style>
