<!-- Scores every judged criterion with one press. Points that were typed stay. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/prepared-score';
  import { fillPoints, LEVELS, type Criterion, type Level, type Points } from './fill';

  interface Props {
    criteria: readonly Criterion[];
    points: Points;
    onfill: (points: Points) => void;
  }
  let { criteria, points, onfill }: Props = $props();
  let filled: Points = {};

  function fill(level: Level) {
    filled = fillPoints(criteria, level, points, filled);
    onfill(filled);
  }
</script>

<div role="group" aria-label={t('all')}>
  <p>{t('all')}</p>
  {#each LEVELS as level (level)}
    <Button small onclick={() => fill(level)}>{t(`all.${level}`)}</Button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  p {
    flex-basis: 100%;
  }
</style>
