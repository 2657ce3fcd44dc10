<!-- The quorum meter: one pip per voter in the base, with a tick after each required number. -->
<script lang="ts">
  import { MOST_PIPS, tickLeft, type Tick } from '$lib/ui/meters';

  interface Props {
    present: number;
    base: number;
    ticks: Tick[];
    label: string;
  }
  let { present, base, ticks, label }: Props = $props();

  /** Neighbouring labels lean away from each other, and the last one never leaves the meter. */
  function side(i: number): string {
    if (ticks.length < 2) return '';
    if (i < ticks.length - 1) return 'before';
    return tickLeft(ticks[i]!.at, base) > 80 ? 'before' : 'after';
  }
</script>

<div class="meter" role="img" aria-label="{label}: {present}/{base}">
  {#if base <= MOST_PIPS}
    <div class="pips">
      {#each { length: base } as _, i (i)}<span class={['pip', { on: i < present }]}></span>{/each}
    </div>
  {:else}
    <div class="bar"><span class="fill" style:width="{tickLeft(present, base)}%"></span></div>
  {/if}
  {#each ticks as tick (tick.label)}
    <span class="tick" style:left="{tickLeft(tick.at, base)}%"></span>
  {/each}
</div>
<div class="labels" aria-hidden="true">
  {#each ticks as tick, i (tick.label)}
    <span class={side(i)} style:left="{tickLeft(tick.at, base)}%">{tick.label}</span>
  {/each}
</div>

<style>
  .meter {
    position: relative;
    padding: 5px 0;
  }
  .pips {
    display: flex;
  }
  .pip {
    flex: 1 1 0;
    min-width: 0;
    height: 22px;
    margin: 0 1.5px;
    border: 1.5px solid var(--line-mid);
    border-radius: 3px;
    background: var(--surface);
    transition: background-color var(--pip);
  }
  .on {
    background: var(--ink);
    border-color: var(--ink);
  }
  .bar {
    height: 22px;
    border: 1.5px solid var(--line-strong);
    border-radius: 4px;
    overflow: hidden;
    background: var(--surface);
  }
  .fill {
    display: block;
    height: 100%;
    background: var(--ink);
    transition: width var(--pip);
  }
  .tick {
    position: absolute;
    top: 0;
    bottom: 0;
    width: 3px;
    margin-left: -1.5px;
    background: var(--ink);
    box-shadow: 0 0 0 1.5px var(--surface);
  }
  .labels {
    position: relative;
    height: 1.6em;
    font-size: 0.9375rem;
    font-weight: 600;
  }
  .labels span {
    position: absolute;
    transform: translateX(-50%);
    white-space: nowrap;
  }
  .labels .before {
    transform: translateX(calc(-100% + 10px));
  }
  .labels .after {
    transform: translateX(-10px);
  }
</style>
