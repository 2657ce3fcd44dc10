<!-- Be Vietnam Pro has no tabular figures: each digit gets a cell, so that timers do not jump. What
     stands still reads better as plain text. -->
<script lang="ts">
  import { digitCells } from './digits';

  let { text }: { text: string | number } = $props();
  const cells = $derived(digitCells(String(text)));
</script>

<span class="digits">
  <span class="sr">{text}</span><span aria-hidden="true">
    {#each cells as cell, i (i)}{#if cell.digit}<span class="cell">
          {cell.text}
        </span>{:else}{cell.text}{/if}{/each}
  </span>
</span>

<style>
  .digits {
    position: relative;
    white-space: nowrap;
  }
  .cell {
    display: inline-block;
    width: 0.68em;
    text-align: center;
  }
</style>
