<!-- A secret ballot on devices on the stage and the hall's display: how many have voted. -->
<script lang="ts">
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { t } from '$texts/vi/box';
  import { t as p } from '$texts/vi/paper';
  import { stateOf } from '$features/secret_ballots/paper/paper';
  import Turnout from '$features/secret_ballots/Turnout.svelte';

  let { live, passive = false }: { live: LiveSession; passive?: boolean } = $props();
  const motion = $derived(live.view?.motion);
</script>

{#if motion?.box}
  <!-- A scrolling region must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section class={{ passive }} tabindex="0" aria-label={p('title')}>
    <div>
      <p class="second">{stateOf(motion)}</p>
      <h2>{motion.text}</h2>
      <Turnout {motion} />
      {#if motion.box.stage !== 'counted'}<p class="second">{t('later')}</p>{/if}
    </div>
  </section>
{/if}

<style>
  section {
    flex: 1;
    display: flex;
    width: 100%;
    height: 100%;
    min-height: 0;
    padding: 14px 16px;
    overflow-y: auto;
    border-radius: var(--r-tile);
    background: var(--surface);
    color: var(--ink);
    font-size: 1.0625rem;
  }
  div {
    display: flex;
    flex-direction: column;
    gap: 0.55em;
    width: 100%;
    max-width: 40em;
    margin: auto;
  }
  h2 {
    font-size: 1.3em;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .second {
    font-size: inherit;
  }
  @media (min-width: 62em) {
    section {
      padding: 24px 32px;
      font-size: 1.25rem;
    }
    .passive {
      font-size: 2vw;
    }
  }
</style>
