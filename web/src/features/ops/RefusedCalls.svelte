<!-- The calls that the SIP gateway refused, by cause. -->
<script lang="ts">
  import type { RefusedCallCount } from '$lib/api/types';
  import { clock, day } from '$lib/i18n/format';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/refused-calls';

  let { refused, days }: { refused: RefusedCallCount[]; days: number } = $props();
</script>

<h3>{t('title', { days })}</h3>
<Rows>
  {#each refused as { cause, count, last_at } (cause)}
    <li>
      <div>
        <b>{t(`cause.${cause}`)}</b>
        <span>{t(`remedy.${cause}`)}</span>
        <span class="meta">{t('count', { count, time: `${clock(last_at)} ${day(last_at)}` })}</span>
      </div>
    </li>
  {/each}
</Rows>
