<!-- A recess as members, guests and the hall see it: the return time and what follows. -->
<script lang="ts">
  import Coffee from '@lucide/svelte/icons/coffee';
  import type { Snippet } from 'svelte';
  import type { Recess } from '$lib/api/types';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import { t } from '$texts/vi/recess';
  import { recessTimes } from './recess';

  interface Props {
    recess: Recess;
    /** The server's clock in milliseconds. */
    now: () => number;
    /** The step after the recess; empty if the viewer is not told. */
    next: string;
    /** Warns that the viewer is recorded if they switch their own device on again. */
    recorded: boolean;
    /** For the hall's display, which is read from a distance. */
    large?: boolean;
    /** Below the step that follows. */
    children?: Snippet;
  }
  let { recess, now, next, recorded, large = false, children }: Props = $props();
  const { caption, time, progress } = $derived.by(() => {
    reactiveNow();
    return recessTimes(recess, now());
  });
</script>

<!-- A scrolling region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section class={{ large }} tabindex="0" aria-label={t('title')}>
  <div class="column">
    <h2><Coffee size={26} />{t('title')}</h2>
    <div class="card">
      <p class="muted">{caption}</p>
      <p class="time">{time}</p>
      {#if progress}
        <div class="track"><div style:width="{progress.elapsedShare * 100}%"></div></div>
        <p class="below-track">
          <b role="timer"><Digits text={progress.left} /></b>
          <span class="muted">{progress.length}</span>
        </p>
      {/if}
    </div>
    {#if recorded}<p class="muted">{t('recorded')}</p>{/if}
    {#if next}
      <div class="next">
        <p class="muted">{t('next')}</p>
        <p><b>{next}</b></p>
      </div>
    {/if}
    {@render children?.()}
  </div>
</section>

<style>
  section {
    flex: 1;
    display: flex;
    min-width: 0;
    min-height: 0;
    padding: 14px;
    overflow-y: auto;
    background: var(--paper);
    color: var(--ink);
    font-size: 1rem;
    line-height: 1.35;
    outline-offset: -3px;
  }
  .large {
    border-radius: var(--r-tile);
    font-size: max(1rem, 1.7vw);
  }
  .column {
    display: flex;
    flex-direction: column;
    gap: 0.75em;
    width: 100%;
    max-width: 28em;
    margin: auto;
  }
  h2 {
    display: flex;
    align-items: center;
    gap: 0.5em;
    font-size: 1.3em;
  }
  .card {
    padding: 0.75em 1em;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .muted {
    color: var(--ink-2);
  }
  .time {
    font-size: min(3.75em, 22vw);
    font-weight: 700;
    line-height: 1.15;
  }
  .track {
    height: 0.5em;
    margin-block: 0.4em 0.6em;
    overflow: hidden;
    border-radius: 0.25em;
    background: var(--line);
  }
  .track > div {
    height: 100%;
    background: var(--ink);
  }
  .below-track {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    column-gap: 1em;
  }
  b {
    font-size: 1.125em;
  }
  .next {
    padding-top: 0.75em;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
</style>
