<!-- The recording's timeline: items, votes and speakers on one scale, and a row for each
     person. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Lock from '@lucide/svelte/icons/lock';
  import X from '@lucide/svelte/icons/x';
  import type { TimelineMark } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';
  import ShortcutHelp from './ShortcutHelp.svelte';
  import Lanes from './Lanes.svelte';
  import Marks from './Marks.svelte';
  import Strip from './Strip.svelte';
  import { covers, place, ticks } from './timeline';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
  const recording = $derived(player.recording);
  const total = $derived(recording.duration_ms);
  const time = (ms: number) => clock(player.when(ms));
  const left = (ms: number) => place(ms, ms, total).left;
  const items = $derived(recording.marks.filter((mark) => mark.kind === 'item'));
  const votes = $derived(recording.marks.filter((mark) => mark.kind === 'vote'));

  /** On a phone the rows of many people would push all else far down. */
  const roomy = matchMedia('(min-width: 800px)').matches;
  /** How much larger than usual the reader's letters are. */
  const letters = parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  /** Pixels of the scale. */
  let wide = $state(0);
  const scale = $derived(ticks(player.when(0), total, Math.max(2, Math.floor(wide / 110))));
  /** As much of an item's name as its bar has room for: all of it, its number, or nothing. */
  function fitting(label: string, percent: number): string {
    const room = (percent / 100) * wide - 20;
    const n = label.split(/[. ]/)[0]!;
    return label.length * 9 * letters <= room ? label : n.length * 10 * letters <= room ? n : '';
  }

  const wordsOf = (mark: TimelineMark) => mark.detail || mark.label;
  const widthOf = (mark: TimelineMark) => wordsOf(mark).length * 9 * letters + 48;
  /** Near the end the words of a vote stand before its disc. */
  const isLate = (mark: TimelineMark) => (left(mark.at_ms) / 100) * wide + widthOf(mark) > wide;
  /** Whether the words beside a vote's disc do not run into the vote next to it. */
  function roomFor(i: number): boolean {
    const mark = votes[i]!;
    const late = isLate(mark);
    const near = votes[late ? i - 1 : i + 1];
    const apart = near
      ? Math.abs(left(near.at_ms) - left(mark.at_ms))
      : late
        ? left(mark.at_ms)
        : 100;
    // Between an early vote and a late one the words of both stand; the later's come first.
    const theirs = near && !late && isLate(near) ? widthOf(near) - 48 : 0;
    return (apart / 100) * wide > widthOf(mark) + theirs;
  }

  /** A press anywhere on a row goes to that moment; the list below serves keyboards. */
  function point(event: MouseEvent & { currentTarget: HTMLElement }) {
    const box = event.currentTarget.getBoundingClientRect();
    player.seek(((event.clientX - box.left) / box.width) * total);
  }
</script>

{#snippet playhead(labelled = false)}
  <div class="over" aria-hidden="true">
    <div class="head" style:left="{left(player.at)}%">
      {#if labelled}<span class={{ first: left(player.at) < 3 }}>{time(player.at)}</span>{/if}
    </div>
  </div>
{/snippet}

<section class="timeline" aria-label={t('line.title')}>
  <div class="grid overview">
    <div class="legend" aria-hidden="true">
      <i class="block"></i>{t('line.speaking')} <i class="thin"></i>{t('line.present')}
    </div>
    <div class="track scale" aria-hidden="true">
      {#each scale as tick (tick)}<span style:left="{left(tick)}%">{time(tick)}</span>{/each}
    </div>

    <b class="name">{t('line.items')}</b>
    <div class="track tall" bind:clientWidth={wide}>
      {#each items as mark, i (i)}
        {@const box = place(mark.at_ms, mark.end_ms ?? total, total)}
        <button
          class={['item', { now: covers(mark, player.at) }]}
          style:left="{box.left}%"
          style:width="calc({box.width}% - 3px)"
          onclick={() => player.listen(mark.at_ms)}
          aria-label="{time(mark.at_ms)} {mark.label}">{fitting(mark.label, box.width)}</button
        >
      {/each}
    </div>

    <b class="name">{t('line.votes')}</b>
    <div class="track tall">
      {#each votes as mark, i (i)}
        <button
          class={['vote', mark.outcome, { late: isLate(mark) }]}
          style:left="{left(mark.at_ms)}%"
          onclick={() => player.listen(mark.at_ms)}
        >
          <span class="sr">{time(mark.at_ms)} {mark.label}</span>
          <span class="disc">
            {#if mark.outcome === 'refused'}<Lock size={15} />
            {:else if mark.outcome === 'failed' || mark.outcome === 'void'}<X size={16} />
            {:else}<Check size={16} />{/if}
          </span>
          {#if roomFor(i)}{wordsOf(mark)}{:else}<span class="sr">{wordsOf(mark)}</span>{/if}
        </button>
      {/each}
    </div>

    <b class="name">{t('line.speakers')}</b>
    <!-- The same moments are buttons in the list below. -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
    <div class="track strip" onclick={point} aria-hidden="true"><Strip {player} /></div>
    {@render playhead(true)}
  </div>
  <details open={roomy}>
    <summary>{t('line.people')}</summary>
    <div class="grid">
      <Lanes {player} onpoint={point} />
      {@render playhead()}
    </div>
  </details>
  <Marks {player} />
  <ShortcutHelp />
</section>

<style>
  .timeline {
    padding: 8px 24px 12px;
    background: var(--paper);
  }
  .grid {
    position: relative;
    display: grid;
    grid-template-columns: 208px minmax(0, 1fr);
  }
  .legend,
  .grid :global(.name),
  .grid :global(.track) {
    border-bottom: 1px solid var(--line);
  }
  .legend {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: 1rem;
    color: var(--ink-3);
  }
  .grid :global(.name) {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 10px;
    min-height: 2.0625rem;
    padding: 4px 8px 4px 0;
    font-size: 1.0625rem;
    line-height: 1.25;
  }
  .grid :global(span.name) {
    font-weight: 500;
  }
  .grid :global(.track) {
    position: relative;
    min-height: 2.0625rem;
  }
  .grid :global(.tall) {
    min-height: 2.625rem;
  }
  .grid .strip {
    min-height: 3rem;
    cursor: pointer;
  }
  summary {
    min-height: 48px;
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
  .scale span {
    position: absolute;
    top: 4px;
    transform: translateX(-50%);
    font-size: 1rem;
    color: var(--ink-3);
  }
  .scale span:first-child {
    transform: none;
  }
  .block {
    height: 15px;
    border-radius: 3px;
    background: var(--ink-3);
  }
  .thin {
    height: 2px;
    background: var(--line-mid);
  }
  .legend .block {
    width: 20px;
    height: 12px;
  }
  .legend .thin {
    width: 18px;
    margin-left: 6px;
    background: var(--ink-3);
  }
  button {
    font-size: 1rem;
  }
  .item {
    position: absolute;
    top: 4px;
    height: 2.0625rem;
    min-width: 4px;
    padding: 0 0 0 7px;
    border: 1px solid var(--line-mid);
    border-radius: 5px;
    background: var(--sunken);
    font-weight: 500;
    text-align: left;
    white-space: nowrap;
    overflow: hidden;
  }
  .item.now {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--paper);
  }
  .vote {
    position: absolute;
    top: -3px;
    display: inline-flex;
    align-items: center;
    gap: 8px;
    min-height: 48px;
    margin-left: -14px;
    padding: 0 6px 0 0;
    border: 0;
    background: none;
    font-weight: 600;
    white-space: nowrap;
  }
  /* Near the end the words stand before the disc, so that they stay on the page. */
  .vote.late {
    flex-direction: row-reverse;
    margin-left: 14px;
    transform: translateX(-100%);
  }
  .disc {
    display: grid;
    place-items: center;
    width: 28px;
    height: 28px;
    border-radius: 50%;
    background: var(--ok);
    color: var(--surface);
  }
  .refused .disc,
  .failed .disc,
  .void .disc {
    background: var(--warn);
  }
  .over {
    z-index: 1;
    position: absolute;
    inset: 0 0 0 208px;
    pointer-events: none;
  }
  .head {
    position: absolute;
    top: 26px;
    bottom: 0;
    width: 2px;
    margin-left: -1px;
    background: var(--red);
  }
  .head span {
    display: block;
    width: max-content;
    margin: -26px 0 0 1px;
    transform: translateX(-50%);
    padding: 2px 9px;
    border-radius: 6px;
    background: var(--red);
    color: var(--on-red);
    font-size: 1rem;
    font-weight: 700;
    line-height: 1.35;
  }
  .head .first {
    transform: none;
  }
  @media (min-width: 800px) and (min-height: 600px) {
    .overview {
      position: sticky;
      top: 0;
      z-index: 2;
      background: var(--paper);
    }
  }
  /* The names stand above their rows, which are as wide as the screen. */
  @media (max-width: 799px) {
    .timeline {
      padding: 8px var(--side);
    }
    .grid {
      grid-template-columns: minmax(0, 1fr);
    }
    .grid :global(.name) {
      min-height: 0;
      padding-bottom: 0;
      border: 0;
      font-size: 1rem;
    }
    .legend {
      display: none;
    }
    .over {
      left: 0;
    }
  }
</style>
