<!-- What a session that has ended decided, and the minutes that were read to the cell. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { requestPersistence } from '$features/session/protocol/persistence';
  import { isOver } from '$features/session/sessions';
  import { t } from '$texts/vi/result';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { outcomeOf } from '../stage/outcome';
  import Verdict from '../stage/Verdict.svelte';
  import MinutesText from '$features/session/MinutesText.svelte';

  let { view }: { view: SessionView } = $props();
  const s = texts(roomSheets);
  const announced = $derived(view.motions.filter((one) => one.state === 'announced'));
  const ended = $derived(isOver(view));
  $effect(() => {
    if (ended) void requestPersistence();
  });
</script>

{#each announced as motion (motion.id)}
  <div class="outcome">
    <p><Verdict outcome={outcomeOf(motion, view.people)} /></p>
    <p>{motion.text}</p>
    <p class="meta">
      {motion.paper
        ? motion.arithmetic
        : t('approved', { n: motion.approve ?? 0, base: motion.base, needed: motion.needed })}
    </p>
  </div>
{/each}
{#if view.minutes_draft}
  <details>
    <summary>{s('minutesRead')}</summary>
    <MinutesText {view} />
  </details>
{/if}

<style>
  .outcome {
    overflow-wrap: anywhere;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
  }
</style>
