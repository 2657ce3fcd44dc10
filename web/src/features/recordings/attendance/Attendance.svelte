<!-- Who was present when. Its two sections fill the areas of a compact Viewer. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/attendance';
  import type { Viewing } from '../playback/viewing.svelte';
  import Bars from './Bars.svelte';
  import { afterKey, momentAt, QUESTION_MS, timeAt, type Chart } from './chart';
  import Moment from './Moment.svelte';
  import Tables from './Tables.svelte';

  let { viewing, unrecorded }: { viewing: Viewing; unrecorded: boolean } = $props();
  const loaded = resource(() => get(`${viewing.base()}/attendance`));
  const opened = $derived(Date.parse(loaded.value?.opened_at ?? ''));
  const playing = $derived(!!viewing.player?.playing);
  const decided = $derived(
    loaded.value?.votes.find(({ outcome }) => outcome === 'passed' || outcome === 'rejected'),
  );
  /** The slider's value. It does not follow the player, or a screen reader would talk over it. */
  let chosen = $derived.by(() => {
    if (!loaded.value) return 0;
    return untrack(playerPosition) ?? decided?.start_ms ?? loaded.value.roll_ms ?? 0;
  });
  let at = $derived(chosen);
  let bars = $state<Bars>();

  $effect(() => {
    if (playing) at = playerPosition() ?? 0;
  });

  /** Where on the chart the player stands, once the recording is open. */
  function playerPosition(): number | null {
    if (!viewing.player || !loaded.value) return null;
    const second = Math.ceil((viewing.start + viewing.player.at - opened) / 1000) * 1000;
    return Math.max(0, Math.min(second, loaded.value.length_ms));
  }

  function play() {
    const vote = loaded.value?.votes.some(({ start_ms }) => start_ms === at);
    if (!unrecorded) viewing.playFrom(opened + at - (vote ? QUESTION_MS : 0));
  }
  const toggle = () => (playing ? viewing.pause() : play());

  function onclick(event: MouseEvent) {
    const time = bars?.timeUnder(event);
    if (time === undefined) return;
    at = chosen = time;
    play();
  }

  function onkeydown(event: KeyboardEvent) {
    if (!loaded.value || event.altKey || event.ctrlKey || event.metaKey) return;
    const time = afterKey(loaded.value, at, event.key);
    if (time !== undefined) {
      viewing.pause();
      viewing.player?.seek(opened + time - viewing.start);
      at = chosen = time;
    } else if (event.key === 'Enter' || event.key === ' ') toggle();
    else return;
    event.preventDefault();
    event.stopPropagation(); // the player has the same shortcuts
  }

  function spoken(chart: Chart): string {
    const { vote, item, count, warnings } = momentAt(chart, chosen);
    const parts = [timeAt(chart, chosen), vote ? t('vote', vote) : item, count, ...warnings];
    return parts.filter(Boolean).join('. ');
  }
</script>

<section class="chart" aria-label={t('title')}>
  <Loaded of={loaded}>
    {#snippet children(chart)}
      <div
        role="slider"
        tabindex="0"
        aria-label={t('slider')}
        aria-describedby="attendance-keys"
        aria-valuemin={0}
        aria-valuemax={chart.length_ms}
        aria-valuenow={chosen}
        aria-valuetext={spoken(chart)}
        {onclick}
        {onkeydown}
      >
        <Bars bind:this={bars} {chart} {at} {unrecorded} />
      </div>
      <Tables {chart} />
    {/snippet}
  </Loaded>
</section>
{#if loaded.value}
  <!-- A long list of absent members scrolls by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section class="moment" aria-label={t('moment')} tabindex="0">
    <Moment chart={loaded.value} {at} {unrecorded}>
      {#if !unrecorded}<Button small wide onclick={toggle}>
          {t(playing ? 'stop' : 'listen')}
        </Button>{/if}
    </Moment>
    <p class="meta hint">{t(unrecorded ? 'hint.choose' : 'hint.play')}</p>
    <p class="meta" id="attendance-keys">{t('keys')} {unrecorded ? '' : t('keys.play')}</p>
  </section>
{/if}

<style>
  section {
    position: relative;
    display: flex;
    flex-direction: column;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .chart {
    grid-area: panel;
    padding: 8px;
  }
  [role='slider'] {
    overflow: hidden auto;
    padding-inline: 6px;
    cursor: pointer;
    container-type: inline-size;
  }
  .moment {
    grid-area: detail;
    gap: 8px;
    overflow: auto;
    padding: 12px 16px;
    font-size: 1rem;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  .hint {
    margin-top: auto;
  }
  #attendance-keys {
    display: none;
  }
  .chart:has(:focus-visible) + .moment #attendance-keys {
    display: block;
  }
  /* The chosen moment stays near, however many members there are. */
  @media (max-width: 1099px) {
    [role='slider'] {
      max-height: max(24rem, 60vh);
    }
  }
</style>
