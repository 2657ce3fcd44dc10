<!-- The item or vote, the voters present and the absent members at one moment. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '$texts/vi/attendance';
  import { absenceText, momentAt, nameOf, timeAt, type Chart } from './chart';

  interface Props {
    chart: Chart;
    at: number;
    unrecorded: boolean;
    children: Snippet;
  }
  let { chart, at, unrecorded, children }: Props = $props();
  const { vote, item, count, warnings, silent, isOpening, away, awayInVote, lowestInVote } =
    $derived(momentAt(chart, at));
</script>

<div>
  <p class="meta">{t('at', { time: timeAt(chart, at) })}{vote && ` · ${t('vote', vote)}`}</p>
  <b>{vote?.text ?? item}</b>
  {#if vote}
    <p>
      {#if vote.outcome}<b class={vote.outcome}>{t(vote.outcome)}</b>{/if}
      {vote.figures}
    </p>
  {/if}
</div>
{@render children()}
<div>
  <b>{t(isOpening ? 'countAtOpening' : 'countNow', { count })}</b>
  {#each warnings as warning (warning)}<p class="warning">{warning}</p>{/each}
  {#if silent && !unrecorded}<p class="meta">{t('noSound')}</p>{/if}
  {#if away.length}{@render list(away)}{:else}<p>{t('nobodyAway')}</p>{/if}
</div>
{#if awayInVote.length}
  <div>
    <b>{t('awayInVote')}</b>
    {#if lowestInVote}
      <p class={{ warning: lowestInVote.present < lowestInVote.needed }}>
        {t('lowest', lowestInVote)}
      </p>
    {/if}
    {@render list(awayInVote)}
  </div>
{/if}

{#snippet list(absences: typeof away)}
  <ul>
    {#each absences as { member, absence } (absence)}
      <li>{nameOf(member)}: <span class="meta">{absenceText(chart, member, absence)}</span></li>
    {/each}
  </ul>
{/snippet}

<style>
  .passed {
    color: var(--ok);
  }
  .warning {
    color: var(--warn);
    font-weight: 600;
  }
</style>
