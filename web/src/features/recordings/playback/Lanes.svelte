<!-- The timeline's rows: one for each person and place, and one for incidents. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';
  import { place, rowKey } from './timeline';

  interface Props {
    player: Player;
    /** Goes to where the row was pressed. */
    onpoint: (event: MouseEvent & { currentTarget: HTMLElement }) => void;
  }
  let { player, onpoint }: Props = $props();
  const t = texts(desk);
  const recording = $derived(player.recording);
  const total = $derived(recording.duration_ms);
  const incidents = $derived(recording.marks.filter((mark) => mark.kind === 'incident'));
</script>

{#if incidents.length}
  <b class="name">{t('line.incidents')}</b>
  <div class="track tall">
    {#each incidents as mark, i (i)}
      <button
        class="incident"
        style:left="{Math.min(place(mark.at_ms, mark.at_ms, total).left, 78)}%"
        onclick={() => player.listen(mark.at_ms)}
      >
        <span class="sr">{clock(player.when(mark.at_ms))} {mark.label}</span>
        <TriangleAlert size={18} /><span class="words" aria-hidden="true">{mark.label}</span>
      </button>
    {/each}
  </div>
{/if}
{#each player.rows as row (rowKey(row))}
  {@const now = player.followed === rowKey(row)}
  <span class="name">
    {row.name}
    {#if now}<span class="meta">{t('line.listening')}</span>{/if}
  </span>
  <!-- The same moments are buttons in the list below. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <div class="track person" onclick={onpoint} aria-hidden="true">
    <i class="thin"></i>
    {#each row.away as mark, i (i)}
      {@const box = place(mark.at_ms, mark.end_ms ?? total, total)}
      <i class="gone" style:left="{box.left}%" style:width="{box.width}%"></i>
    {/each}
    {#each row.speaking as mark, i (i)}
      {@const box = place(mark.at_ms, mark.end_ms ?? total, total)}
      <i class={['block', { now }]} style:left="{box.left}%" style:width="max({box.width}%, 4px)"
      ></i>
    {/each}
    {#each row.late as mark, i (i)}
      {@const box = place(mark.at_ms, mark.end_ms ?? total, total)}
      <i
        class="block late"
        title={mark.label}
        style:left="{box.left}%"
        style:width="max({box.width}%, 6px)"
      ></i>
    {/each}
  </div>
{/each}

<style>
  .person {
    cursor: pointer;
  }
  .person i {
    position: absolute;
    top: 50%;
    transform: translateY(-50%);
  }
  .block {
    height: 15px;
    border-radius: 3px;
    background: var(--ink-3);
  }
  .now {
    background: var(--ink);
  }
  .late {
    border: 2px solid var(--warn);
    background: var(--paper);
  }
  .thin {
    width: 100%;
    height: 2px;
    background: var(--line-mid);
  }
  .gone {
    height: 4px;
    background: var(--paper);
  }
  .incident {
    position: absolute;
    top: -3px;
    display: inline-flex;
    align-items: center;
    gap: 8px;
    min-height: 48px;
    padding: 0 6px;
    border: 0;
    background: none;
    font-size: 1rem;
    font-weight: 600;
    color: var(--warn);
    white-space: nowrap;
  }
  @media (max-width: 799px) {
    .words {
      display: none;
    }
  }
</style>
