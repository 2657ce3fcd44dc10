<!-- What a session that has ended decided, and the minutes that were read to the cell. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { requestPersistence } from '$lib/session/persistence';
  import { roomNotice } from '$texts/vi/room-notice';
  import { roomSheets } from '$texts/vi/room-sheets';

  let { view }: { view: SessionView } = $props();
  const t = texts(roomNotice);
  const s = texts(roomSheets);
  const announced = $derived(view.motions.filter((one) => one.state === 'announced'));
  const ended = $derived(['closed', 'adjourned', 'abandoned'].includes(view.stage));
  $effect(() => {
    if (ended) void requestPersistence();
  });
</script>

{#each announced as motion (motion.id)}
  <p><b>{motion.text}</b><br />{t('announced', { arithmetic: motion.arithmetic })}</p>
{/each}
{#if view.minutes_draft}
  <details>
    <summary>{s('minutesRead')}</summary>
    <p>{view.minutes_draft}</p>
  </details>
{/if}

<style>
  summary {
    padding: 12px 0;
    font-weight: 600;
  }
  details p {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
