<!-- A score as its arithmetic: each criterion, what the log measured of it, and the sum. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { lookUp } from '$lib/i18n';
  import { course, t } from '$texts/vi/course';
  import type { ScoreLine } from '$features/session/types';

  let { lines, judged }: { lines: ScoreLine[]; judged?: Snippet<[ScoreLine]> } = $props();
  const terms = $derived(lines.map((one) => one.points));
  const measured = ({ key, forfeited, part, whole }: ScoreLine) =>
    lookUp(course, `measured.${forfeited ? 'unexcused' : key}`, { part, whole });
</script>

<ul>
  {#each lines as line (line.key)}
    <li>
      <div>
        {line.label}
        {#if line.whole}<p class="meta">{measured(line)}</p>{/if}
      </div>
      <span>
        {#if judged && !line.whole}{@render judged(line)}{:else}<b>
            {line.points}
          </b>{/if}/{line.most}
      </span>
    </li>
  {/each}
</ul>
<p>
  <b>{t('score.sum', { terms: terms.join(' + '), total: terms.reduce((a, b) => a + b, 0) })}</b>
</p>

<style>
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    padding: 6px 0;
    border-bottom: 1px solid var(--line);
  }
  span {
    white-space: nowrap;
  }
</style>
