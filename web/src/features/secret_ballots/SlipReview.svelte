<!-- The marks in words, as they will be sent. -->
<script lang="ts">
  import { COLUMNS, kindOf, type Marks, type Slip } from './protocol/marks';
  import { t } from '$texts/vi/slip';

  let { slip, labels, marks }: { slip: Slip; labels: string[]; marks: Marks } = $props();
  const kind = $derived(kindOf(slip));
  const blank = $derived(kind === 'strike' ? 'struck' : 'empty');
</script>

<ul>
  {#each labels as label, row (row)}
    {const mark = $derived(marks[row] ?? null)}
    <li class={mark === null ? blank : kind}>
      {#if kind !== 'question'}<span>{label}</span>{/if}
      <b>{t(mark === null ? blank : COLUMNS[kind][mark]!)}</b>
    </li>
  {/each}
</ul>

<style>
  ul {
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    overflow: hidden;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 12px;
    padding: 10px 14px;
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  span + b {
    margin-left: auto;
  }
  .question {
    padding: 18px;
    font-size: 1.5rem;
  }
  .struck {
    background: var(--sunken);
    color: var(--ink-3);
  }
  .struck span {
    text-decoration: line-through 2px var(--ink);
  }
  .struck b {
    font-weight: 400;
  }
  .empty {
    background: var(--warn-tint);
    color: var(--warn);
  }
</style>
