<!-- The position in the recording, on a bar of agenda items with the key points above it. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock, clockSeconds } from '$lib/i18n/format';
  import Digits from '$lib/ui/Digits.svelte';
  import { desk } from '$texts/vi/desk';
  import ChapterIcon from './ChapterIcon.svelte';
  import { itemLabel, spread } from './chapters';
  import type { Player } from './player.svelte';
  import { place } from './timeline';
  import type { Viewing } from './viewing.svelte';

  let { player, viewing }: { player: Player; viewing: Viewing } = $props();
  const NUMBER_PX = 28;
  const ICON_PX = 20;
  let width = $state(0);
  const total = $derived(player.recording.duration_ms);
  const second = $derived(Math.floor(player.at / 1000) * 1000);
  const time = $derived(clockSeconds(player.when(second)));
  const positions = $derived(
    viewing.points.map(({ at }) => ((at - viewing.start) / total) * width),
  );
  const lefts = $derived(spread(positions, ICON_PX, width));
</script>

<div class="scale">
  <div class="bar" aria-hidden="true" bind:clientWidth={width}>
    {#each viewing.chapters as { kind, at, to, title }, index (index)}
      {const box = $derived(place(at - viewing.start, to - viewing.start, total))}
      {#if kind === 'item'}
        <span class="span" style:left="{box.left}%" style:width="{box.width}%">
          {#if (box.width * width) / 100 > NUMBER_PX}{itemLabel(title)}{/if}
        </span>
      {/if}
    {/each}
    {#each viewing.points as { kind }, index (index)}
      <span class={['point', kind]} style:left="{(100 * (lefts[index] ?? 0)) / width}%">
        <ChapterIcon {kind} />
      </span>
    {/each}
  </div>
  <input
    type="range"
    min="0"
    max={total}
    step="1000"
    value={second}
    aria-label={texts(desk)('player.position')}
    aria-valuetext={time}
    oninput={(event) => player.seek(Number(event.currentTarget.value))}
  />
  <p>
    <span>{clock(player.when(0))}</span>
    <b><Digits text={time} /></b>
    <span>{clock(player.when(total))}</span>
  </p>
</div>

<style>
  .scale {
    grid-area: scale;
    position: relative;
    font-size: 1rem;
    line-height: 1.25;
  }
  .bar {
    position: relative;
    height: 1.25rem;
    margin: 24px 10px 2px;
    border-radius: 4px;
    background: var(--stage-2);
  }
  .span {
    position: absolute;
    height: 100%;
    border-radius: 4px;
    background: var(--stage-line);
    box-shadow: -3px 0 var(--stage);
    text-indent: 6px;
  }
  .point {
    position: absolute;
    top: -24px;
    margin-left: -10px;
  }
  .incident {
    z-index: 1;
    display: flex;
    background: var(--stage);
    pointer-events: none;
    color: var(--gold);
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: calc(48px + 1.25rem);
    margin: 0;
    appearance: none;
    background: none;
    cursor: pointer;
  }
  input::-webkit-slider-thumb {
    width: 22px;
    height: 22px;
    appearance: none;
    border: 2px solid var(--on-stage);
    border-radius: 50%;
    background: var(--red);
  }
  input::-moz-range-thumb {
    border: 2px solid var(--on-stage);
    background: var(--red);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
  }
  p > span {
    color: var(--on-stage-2);
  }
</style>
