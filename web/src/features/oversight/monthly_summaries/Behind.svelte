<!-- The cells and sessions behind one figure of a body's month. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { writtenMonth } from '$lib/i18n/month';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/monthly';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import Cells from './Cells.svelte';
  import { bodyPage, labelOf, monthAtHand, monthUrl } from './month';

  let { body, figure }: { body: string; figure: string } = $props();
  const month = $derived(monthAtHand());
  const found = resource(() => get(`${monthUrl(body, month)}/figures/${figure}`), { clear: true });
</script>

<WorkPage
  title={labelOf(figure)}
  detail={t('month', { month: writtenMonth(month) })}
  back={bodyPage(body, month)}
>
  <Loaded of={found}>
    {#snippet children({ cells })}
      {#if cells.length}
        <Cells {cells} onchange={found.reload} />
      {:else}
        <p class="second">{t('behind.none')}</p>
      {/if}
    {/snippet}
  </Loaded>
</WorkPage>
