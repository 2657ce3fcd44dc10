<!-- The rows of a secret slip: names to strike, or boxes to mark. No row changes its size. -->
<script lang="ts">
  import { COLUMNS, kindOf, type Marks, type Slip } from './protocol/marks';
  import { t } from '$texts/vi/slip';

  interface Props {
    slip: Slip;
    /** One for each row: a name, or the question. */
    labels: string[];
    marks: Marks;
    onpress: (row: number, column: number) => void;
  }
  let { slip, labels, marks, onpress }: Props = $props();
  const kind = $derived(kindOf(slip));
</script>

<div class={['rows', kind]}>
  {#each labels as label, row (row)}
    {#if kind === 'strike'}
      {const struck = $derived(marks[row] === null)}
      <button
        role="checkbox"
        aria-checked={struck}
        aria-label="{t('strike')} {label}"
        class={{ struck }}
        onclick={() => onpress(row, 0)}
      >
        <span class="name">{label}</span>
        <span class="state" data-longest={t('struck')}>{t(struck ? 'struck' : 'votes')}</span>
      </button>
    {:else}
      <div role="radiogroup" aria-label={label}>
        {#if kind !== 'question'}<p class="name" aria-hidden="true">{row + 1}. {label}</p>{/if}
        <div class="boxes">
          {#each COLUMNS[kind] as name, column (name)}
            {const on = $derived(marks[row] === column)}
            <button
              role="radio"
              aria-checked={on}
              class={{ on }}
              onclick={() => onpress(row, column)}
            >
              {t(name)}
            </button>
          {/each}
        </div>
      </div>
    {/if}
  {/each}
</div>

<style>
  .rows {
    display: flex;
    flex-direction: column;
    gap: 18px;
  }
  .strike {
    gap: 8px;
  }
  .name {
    font-size: 1.1875rem;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .boxes {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(max(8.5rem, 40%), 100%), 1fr));
    gap: 8px;
    margin-top: 4px;
  }
  button {
    min-height: 52px;
    padding: 4px;
    border: 2px solid var(--ink);
    border-radius: var(--r-control);
    background: var(--surface);
    font-size: 1.125rem;
    font-weight: 600;
    line-height: 1.3;
    /* A quick second tap is a press, not a zoom. */
    touch-action: manipulation;
    transition: background-color var(--fade);
  }
  .on {
    background: var(--ink);
    color: var(--surface);
  }
  .question .boxes {
    grid-template-columns: 1fr;
  }
  .question button,
  .strike button {
    min-height: 64px;
    padding: 8px 16px;
    font-size: 1.3125rem;
    text-align: left;
  }
  .strike button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 12px;
  }
  .state {
    margin-left: auto;
    font-size: 1rem;
    font-weight: 400;
    text-align: right;
    color: var(--ink-2);
  }
  /* As wide as its longer word, so that a name wraps the same way struck or not. */
  .state::after {
    content: attr(data-longest);
    display: block;
    height: 0;
    visibility: hidden;
  }
  .struck {
    border-color: var(--line-strong);
    background: var(--sunken);
  }
  .struck .name {
    color: var(--ink-3);
    text-decoration: line-through 2px var(--ink);
  }
  @media (forced-colors: active) {
    .on {
      forced-color-adjust: none;
      background: Highlight;
      color: HighlightText;
    }
  }
</style>
