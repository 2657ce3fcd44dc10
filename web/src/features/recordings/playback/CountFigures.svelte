<!-- The figures of a roll call or vote at one moment, with a pip for each voter. -->
<script lang="ts">
  import type { RecordedCount } from '$lib/api/types';
  import { tickLeft } from '$lib/ui/meters';
  import { t } from '$texts/vi/player';
  import { figuresAt, type Standing } from './counts';
  import type { Player } from './player.svelte';

  let { player, count, at }: { player: Player; count: RecordedCount; at: number } = $props();

  const figures = $derived(figuresAt(count, at).filter(([, number]) => number > 0));
  const pips = $derived(figures.flatMap(([kind, number]) => Array<Standing>(number).fill(kind)));
  const reached = $derived(pips.filter((kind) => kind === 'approve' || kind === 'counted').length);
  const headline = $derived(count.kind === 'roll' || count.kind === 'named' ? count.kind : 'voted');
  const names = $derived(
    count.voters
      .filter((voter) => voter.absent)
      .map((voter) => player.shortName(voter.person, voter.name))
      .join(', '),
  );
  const rest = $derived(
    figures.flatMap(([kind, n]) =>
      kind === 'approve' || kind === 'counted' ? [] : t(`rest.${kind}`, { n, names }),
    ),
  );
</script>

<div class="figures">
  <p><b>{reached}/{count.base}</b> {t(`reached.${headline}`, { needed: count.needed })}</p>
  <div class="pips" aria-hidden="true">
    {#each pips as kind, place (place)}<span class={kind}></span>{/each}
    {#if headline !== 'voted'}<i style:left="{tickLeft(count.needed, pips.length)}%"></i>{/if}
  </div>
  <p class="rest">{rest.join(' · ')}</p>
</div>

<style>
  .figures {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 16px;
    padding-inline: 4px;
  }
  b {
    font-size: 1.375rem;
    line-height: 1.1;
  }
  .rest {
    flex-basis: 100%;
    min-height: 1.3em;
    color: var(--on-stage-2);
  }
  .pips {
    position: relative;
    flex: 1 1 12rem;
    display: flex;
    height: 14px;
    margin-block: 4px;
  }
  span {
    flex: 1;
    min-width: 0;
    margin-inline: 1px;
    border-radius: 3px;
    box-shadow: inset 0 0 0 1px var(--on-stage-2);
  }
  .approve,
  .counted {
    background: var(--on-stage);
  }
  .disapprove {
    background: repeating-linear-gradient(135deg, var(--on-stage) 0 2px, var(--stage) 2px 5px);
  }
  .abstain {
    background: linear-gradient(var(--stage) 40%, var(--on-stage) 40% 60%, var(--stage) 60%);
  }
  .absent {
    background: var(--stage-line);
    box-shadow: none;
  }
  i {
    position: absolute;
    inset-block: -4px;
    width: 2px;
    margin-left: -1px;
    background: var(--on-stage);
  }
</style>
