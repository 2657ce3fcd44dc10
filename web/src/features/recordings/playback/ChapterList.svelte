<!-- A session's chapters and minutes in order of time. A press plays a row's recording. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Info from '@lucide/svelte/icons/info';
  import Play from '@lucide/svelte/icons/play';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { answers } from '$texts/vi/answers';
  import { t } from '$texts/vi/chapters';
  import ChapterIcon from './ChapterIcon.svelte';
  import type { Chapter } from './chapters';
  import { LINE_LEAD_MS, lineAt, rowsOf, type MinutesLine } from './minutes-rows';
  import type { Viewing } from './viewing.svelte';

  let { viewing, unrecorded }: { viewing: Viewing; unrecorded: boolean } = $props();

  const player = $derived(viewing.player);
  const rows = $derived(rowsOf(viewing.chapters, player?.recording));
  const currentLine = $derived(player ? lineAt(player.recording.minutes, player.at) : undefined);

  function play(from: number) {
    viewing.playFrom(from);
    document.querySelector('.viewer .player')?.scrollIntoView({ block: 'nearest' });
  }

  /** Scrolls only the list: on a phone the page must stay on the picture. */
  function reveal(row: HTMLElement) {
    const panel = row.closest('[role=tabpanel]');
    if (!panel) return;
    const top = row.offsetTop - panel.scrollTop;
    if (top < 0 || top + row.offsetHeight > panel.clientHeight)
      panel.scrollTop = row.offsetTop - panel.clientHeight / 3;
  }
</script>

{#snippet words({ at, kind, title, outcome, figures, note }: Chapter)}
  <span class="clock">{clock(at)}</span>
  <span class="words">
    <span class="title"><ChapterIcon {kind} />{title}</span>
    {#if figures}
      <span class="figures">
        {#if outcome}<b class={outcome}>{texts(answers)(`votes.${outcome}`)}</b>{/if}
        {figures}
      </span>
    {/if}
    {#if note}<span class="note">{note}</span>{/if}
  </span>
{/snippet}

{#snippet quotation({ kind, name, text, item, is_unheard }: MinutesLine)}
  <span class="quotation">
    {#if name}
      <span><b>{name}</b> {kind === 'opinion' ? '' : t(`line.${kind}`)}</span>
    {/if}
    <span class="quoted">“{text}”</span>
    {#if is_unheard}
      <span class="unheard">
        <Info size={16} />{item ? t('unheardInItem', { item }) : t('unheardAtAll')}
      </span>
    {/if}
  </span>
{/snippet}

<ol class="chapters">
  {#each rows as row, index (index)}
    {#if 'line' in row}
      {const { line, at } = $derived(row)}
      {const current = $derived(line === currentLine)}
      <li class="line" {@attach current && reveal}>
        {#if line.end_ms === null}
          <div class="row unlinked">{@render quotation(line)}</div>
        {:else}
          <button class="row" aria-current={current} onclick={() => play(at - LINE_LEAD_MS)}>
            <Play size={16} />
            <span class="sr">{t('listen')}</span>
            <span class="clock">{clock(at)}</span>
            {@render quotation(line)}
          </button>
        {/if}
      </li>
    {:else}
      {const { chapter } = $derived(row)}
      {const current = $derived(!currentLine && chapter === viewing.current)}
      <li class={chapter.kind} {@attach current && reveal}>
        {#if unrecorded}
          <div class="row">{@render words(chapter)}</div>
        {:else}
          {const heard = $derived(viewing.heard(chapter))}
          <button class="row" aria-current={current} onclick={() => play(chapter.from)}>
            {#if heard}<Check size={16} />{:else}<Play size={16} />{/if}
            <span class="sr">{t(heard ? 'heard' : 'listen')}</span>
            {@render words(chapter)}
          </button>
        {/if}
      </li>
    {/if}
  {/each}
</ol>

<style>
  .item:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  .row {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    width: 100%;
    min-height: 44px;
    padding: 2px 16px;
    border: 0;
    background: none;
    color: var(--ink-2);
    font-size: 1rem;
    line-height: 1.25;
    text-align: left;
    outline-offset: -3px;
  }
  button:hover {
    background: var(--sunken);
  }
  [aria-current='true'] {
    box-shadow: inset 5px 0 var(--red);
  }
  .clock {
    width: 2.875rem;
  }
  .words {
    flex: 1 1 10rem;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .title {
    flex: 1 1 auto;
    display: flex;
    align-items: center;
    gap: 8px;
    color: var(--ink);
  }
  li:not(.vote) .title {
    font-weight: 600;
  }
  .figures,
  .note {
    padding-left: 28px;
  }
  .line .row {
    align-items: flex-start;
    padding-block: 8px;
  }
  .line .row > :global(svg) {
    margin-top: 2px;
  }
  .quotation {
    flex: 1 1 10rem;
    display: grid;
    gap: 2px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  /* The room of the play icon and the time. */
  .unlinked .quotation {
    margin-left: calc(2.875rem + 32px);
  }
  .quotation b,
  .quoted {
    color: var(--ink);
  }
  .quoted {
    white-space: pre-line;
  }
  .unheard {
    display: flex;
    gap: 6px;
  }
  .unheard > :global(svg) {
    flex: none;
    margin-top: 2px;
  }
  .passed {
    color: var(--ok);
  }
  .rejected {
    color: var(--ink);
  }
</style>
