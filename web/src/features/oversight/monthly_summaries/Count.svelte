<!-- A named count that leads to the sessions behind it. Nothing for a count of none. -->
<script lang="ts">
  import { number } from '$lib/i18n/written';
  import { t } from '$texts/vi/monthly';
  import { bodyPage, labelOf, type Figure } from './month';

  let { body, month, figure, n }: { body: string; month: string; figure: Figure; n: number } =
    $props();
</script>

{#if n}
  <a href={bodyPage(body, month, figure)} class={figure}>
    {t('count', { label: labelOf(figure), n: number(n) })}
  </a>
{/if}

<style>
  a {
    display: flex;
    align-items: center;
    min-height: 44px;
  }
  .bad {
    color: var(--red-ink);
    font-weight: 600;
  }
  .doubtful,
  .disputes {
    color: var(--warn);
    font-weight: 600;
  }
</style>
