<!-- The moments that an officer should listen to, each with a button. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Play from '@lucide/svelte/icons/play';
  import { texts } from '$lib/i18n';
  import { clock, clockSeconds } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { desk } from '$texts/vi/desk';
  import { lengthOf } from '$texts/vi/late-speech';
  import type { Player } from './player.svelte';
  import { openDeadline, pointsOf } from './points';

  interface Props {
    player: Player;
    /** Only by a press, because each opening of a recording is logged. */
    onreload: () => void;
    error: string;
  }
  let { player, onreload, error }: Props = $props();
  const t = texts(desk);
  const points = $derived(pointsOf(player.recording));
  const until = $derived(openDeadline(player.recording, Date.now()));

  function listen(at: number) {
    player.listen(at);
    document.querySelector('.viewer .player')?.scrollIntoView({ block: 'nearest' });
  }
</script>

<section aria-labelledby="points-title">
  <header>
    <h2 id="points-title">{t('dossier.points')}</h2>
    <span class="meta">{t('dossier.points.n', { n: points.length })}</span>
  </header>
  {#if points.length}
    <ul>
      {#if until}
        <li>
          <div>
            <p>{t('dossier.points.late', { time: clock(until) })}</p>
            <ErrorText text={error} />
          </div>
          <Button small kind="quiet" onclick={onreload}>{t('dossier.points.reload')}</Button>
        </li>
      {/if}
      {#each points as mark, i (i)}
        <li>
          <p>
            <b>{clockSeconds(player.when(mark.at_ms))}</b>
            {#if mark.kind === 'late' && mark.end_ms}
              ({lengthOf(mark.end_ms - mark.at_ms)})
            {/if}
            {#if mark.kind === 'vote' && mark.detail}
              {mark.detail} <span class="meta">{mark.label}</span>
            {:else}{mark.label}{#if mark.detail}: {mark.detail}{/if}{/if}
            {#if player.heard.has(mark.at_ms)}
              <span class="ok"><Check size={18} />{t('dossier.heard')}</span>
            {/if}
          </p>
          <Button small kind="quiet" onclick={() => listen(mark.at_ms)}>
            {#snippet icon()}<Play size={20} />{/snippet}
            {t('dossier.listen')}
          </Button>
        </li>
      {/each}
    </ul>
  {:else}
    <p class="second">{t('dossier.points.none')}</p>
  {/if}
</section>

<style>
  section {
    padding: 0 4px;
  }
  header {
    display: flex;
    justify-content: space-between;
    align-items: center;
    padding-bottom: 8px;
  }
  h2 {
    font-size: 1.0625rem;
  }
  ul {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    padding: 7px 8px 7px 14px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  p {
    line-height: 1.38;
  }
  .ok {
    display: inline-flex;
    align-items: center;
    gap: 4px;
    font-size: 1rem;
    font-weight: 600;
    color: var(--ok);
  }
</style>
