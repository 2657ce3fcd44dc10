<!-- The vote at the playback position: its text, and at its end the result. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Vote from '@lucide/svelte/icons/vote';
  import X from '@lucide/svelte/icons/x';
  import type { TimelineMark } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';

  let { mark, over }: { mark: TimelineMark; over: boolean } = $props();
  const t = texts(desk);
</script>

<!-- A long motion scrolls with the keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section tabindex="0" aria-label={t('player.vote')}>
  <p class="state">
    {#if !over}<Vote size={20} />{t('player.voting')}
    {:else if mark.outcome === 'passed'}<Check size={20} />{t('player.result')}
    {:else}<X size={20} />{t('player.result')}{/if}
  </p>
  {#if over && mark.detail}<p class="result">{mark.detail}</p>{/if}
  <p>{mark.label}</p>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
    height: 100%;
    padding: 12px;
    overflow-y: auto;
    border: 1.5px solid var(--on-stage-2);
    border-radius: var(--r-tile);
    background: var(--stage-2);
    font-size: 1.0625rem;
    line-height: 1.4;
  }
  section:focus-visible {
    outline-offset: -3px;
  }
  .state {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: 1rem;
    font-weight: 600;
    color: var(--on-stage-2);
  }
  .result {
    font-weight: 600;
  }
</style>
