<!-- The arrow beside the board's title: a native list of the last twelve months. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { writtenMonth } from '$lib/i18n/month';
  import { t } from '$texts/vi/officer';
  import { shifted } from '../monthly_summaries/month';

  let { latest, value = $bindable() }: { latest: string; value: string } = $props();
  const months = $derived(Array.from({ length: 12 }, (_, n) => shifted(latest, -n)));
</script>

<span>
  <ChevronDown size={22} />
  <select aria-label={t('month.choose')} bind:value>
    {#each months as month (month)}<option value={month}>
        {t('month', { month: writtenMonth(month) })}
      </option>{/each}
  </select>
</span>

<style>
  span {
    position: relative;
    display: grid;
    place-items: center;
    align-self: center;
    width: 44px;
    height: 44px;
    margin: -9px -8px -9px -14px;
    border-radius: var(--r-small);
  }
  span:hover {
    background: var(--sunken);
  }
  span:focus-within {
    outline: 3px solid var(--ink);
  }
  select {
    position: absolute;
    width: 100%;
    height: 100%;
    background: var(--surface);
    opacity: 0;
    cursor: pointer;
  }
</style>
