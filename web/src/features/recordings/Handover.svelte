<!-- The state of a recording's handover to the upper committee. -->
<script lang="ts">
  import type { Handover } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { bytes } from '$lib/i18n/written';
  import { handover as words } from '$texts/vi/handover';

  let { handover }: { handover: Handover } = $props();
  const t = texts(words);
</script>

<section aria-label={t('cell.title')}>
  <h2>{t('cell.title')}</h2>
  <p>
    {#if handover.done}
      {t('cell.done', { time: clock(handover.at), day: day(handover.at) })}
    {:else}
      {#if handover.files_left}
        {t('cell.left', { n: handover.files_left, size: bytes(handover.bytes_left) })}
      {/if}
      {handover.why || t('cell.waits')}
    {/if}
  </p>
</section>

<style>
  section {
    padding: 16px 20px;
  }
  h2 {
    font-size: 1.125rem;
  }
</style>
