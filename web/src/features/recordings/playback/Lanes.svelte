<!-- The timeline's rows: one for each person and place. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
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
</script>

{#each player.rows as row (rowKey(row))}
  {const now = $derived(player.followed === rowKey(row))}
  <span class="name">
    {row.name}
    {#if now}<span class="meta">{t('line.listening')}</span>{/if}
  </span>
  <!-- The same moments are buttons in the list below. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <div class="track person" onclick={onpoint} aria-hidden="true">
    <i class="thin"></i>
    {#each row.away as mark, i (i)}
      {const box = $derived(place(mark.at_ms, mark.end_ms ?? total, total))}
      <i class="gone" style:left="{box.left}%" style:width="{box.width}%"></i>
    {/each}
    {#each row.speaking as mark, i (i)}
      {const box = $derived(place(mark.at_ms, mark.end_ms ?? total, total))}
      <i class={['block', { now }]} style:left="{box.left}%" style:width="max({box.width}%, 4px)"
      ></i>
    {/each}
    {#each row.late as mark, i (i)}
      {const box = $derived(place(mark.at_ms, mark.end_ms ?? total, total))}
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
</style>
