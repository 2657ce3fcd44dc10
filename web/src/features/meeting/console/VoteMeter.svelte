<!-- The count as pips: yes solid, no hatched, abstain a dash, no link dashed, absent grey. -->
<script lang="ts">
  import { MOST_PIPS, tickLeft, voteRuns, type VoteCounts } from '$lib/ui/meters';

  interface Props {
    counts: VoteCounts;
    base: number;
    needed: number;
    label: string;
    neededLabel: string;
  }
  let { counts, base, needed, label, neededLabel }: Props = $props();
  const runs = $derived(voteRuns(counts, base));
  const pips = $derived(runs.flatMap((run) => Array<string>(run.count).fill(run.kind)));
</script>

<div class="meter" role="img" aria-label={label}>
  {#if base <= MOST_PIPS}
    <div class="row">
      {#each pips as kind, i (i)}<span class={['pip', kind]}></span>{/each}
    </div>
  {:else}
    <div class="row bar">
      {#each runs as run (run.kind)}
        <span class={['run', run.kind]} style:width="{tickLeft(run.count, base)}%"></span>
      {/each}
    </div>
  {/if}
  <span class="tick" style:left="{tickLeft(needed, base)}%"></span>
</div>
<div class="labels" aria-hidden="true">
  <span style:left="{tickLeft(needed, base)}%">{neededLabel}</span>
</div>

<style>
  .meter {
    position: relative;
    padding: 6px 0;
  }
  .row {
    display: flex;
  }
  .pip {
    flex: 1 1 0;
    min-width: 0;
    height: 30px;
    margin: 0 2px;
    border: 1.5px solid var(--ink);
    border-radius: 4px;
    background: var(--surface);
    transition: background-color var(--pip);
  }
  .bar {
    height: 30px;
    border: 1.5px solid var(--ink);
    border-radius: 4px;
    overflow: hidden;
    background: var(--surface);
  }
  .run {
    transition: width var(--pip);
  }
  .approve {
    background: var(--ink);
  }
  .disapprove {
    background: repeating-linear-gradient(-45deg, var(--surface) 0 4px, var(--ink) 4px 6px);
  }
  .abstain {
    background: linear-gradient(
      var(--surface) calc(50% - 1.5px),
      var(--ink) calc(50% - 1.5px) calc(50% + 1.5px),
      var(--surface) calc(50% + 1.5px)
    );
  }
  .pip.none {
    border-color: var(--line-mid);
  }
  .hindered {
    border: 1.5px dashed var(--warn);
    background: var(--warn-tint);
  }
  .absent {
    border-color: var(--line);
    background: var(--line);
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
</style>
