<!-- On a tile or a task: the stored answers in a few words, and when they were checked. -->
<script lang="ts">
  import type { CellTile } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { answers } from '$texts/vi/answers';
  import { desk } from '$texts/vi/desk';
  import { QUESTIONS, warns } from '$features/verify/verdict';
  import { hourOrDay, isSound } from './board';

  interface Props {
    tile: CellTile;
    now: string;
    /** A tile shows only the warnings if there are any, and joins what is good. */
    brief?: boolean;
  }
  let { tile, now, brief = false }: Props = $props();
  const t = texts(desk);
  const say = texts(answers);
  const all = $derived(
    (tile.verdict?.answers ?? []).map((one, i) => ({ ...one, question: QUESTIONS[i]! })),
  );
  const joined = $derived(brief && !all.some(warns) && isSound(tile));
  const shown = $derived(
    joined ? all.slice(2) : brief && all.some(warns) ? all.filter(warns) : all,
  );
</script>

{#if tile.broken_off}<span class="doubt">{t('board.broken_off')}</span>{/if}
{#if tile.verdict}
  {#if joined}<span>{t('board.sound')}</span>{/if}
  {#each shown as { question, tone, headline } (question)}
    <span class={tone}>{say(`short.${question}`)}: {headline}</span>
  {/each}
  <span class="when">{t('board.checked', { time: hourOrDay(tile.verdict.checked_at, now) })}</span>
{:else if tile.to_review}
  <span class="when">{t('board.unchecked')}</span>
{/if}
{#if tile.installation}<span>{t('board.installation', { name: tile.installation })}</span>{/if}

<style>
  span {
    font-size: 1rem;
    line-height: 1.33;
    overflow-wrap: anywhere;
  }
  .when {
    color: var(--ink-2);
  }
  .doubt,
  .bad {
    font-weight: 600;
  }
  .doubt {
    color: var(--answer-ink, var(--warn));
  }
  .bad {
    color: var(--red-ink);
  }
</style>
