<!-- What a checked list says about each of its few cells. -->
<script lang="ts">
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { onboarding } from '$texts/vi/onboarding';

  let { cells }: { cells: components['schemas']['ListedCell'][] } = $props();
  const t = texts(onboarding);
</script>

{#each cells as { name, official, probationary, secretary, deputies }, i (i)}
  <dl>
    {@render fact(t('cell.name'), name)}
    {@render fact(t('cell.members'), t('cell.counts', { official, probationary }))}
    {@render fact(t('cell.secretary'), secretary)}
    {@render fact(t('cell.deputies'), deputies.join(', '))}
  </dl>
{/each}

{#snippet fact(label: string, value: string)}
  <div>
    <dt class="meta">{label}</dt>
    <dd>{value || t('cell.nobody')}</dd>
  </div>
{/snippet}

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 12rem), 1fr));
    gap: 8px 16px;
    padding: 10px 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
  }
  dd {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
