<!-- A sheet with one row for each name and one radio button for each column. -->
<script lang="ts" generics="T extends string, Person extends { id: string; name: string }">
  import type Check from '@lucide/svelte/icons/check';
  import type { Snippet } from 'svelte';
  import { t } from '$texts/vi/names';

  interface Props {
    label?: string;
    people: Person[];
    columns: { value: T; label: string; icon: typeof Check }[];
    chosen: (person: Person) => T | undefined;
    /** What was chosen for all: a row with another mark stands out. */
    usual?: T;
    note?: (person: Person) => string;
    locked?: (person: Person) => boolean;
    onchoose: (person: Person, value: T) => void;
    head: Snippet;
    below?: Snippet<[Person]>;
    after?: Snippet;
    foot?: Snippet;
  }
  let {
    label,
    people,
    columns,
    chosen,
    usual,
    note,
    locked,
    onchoose,
    head,
    below,
    after,
    foot,
  }: Props = $props();
  const id = $props.id();
  const WIDE = 800;
  let width = $state(0);
  const half = $derived(Math.ceil(people.length / 2));
  const lists = $derived(
    width >= WIDE && people.length > 4 ? [people.slice(0, half), people.slice(half)] : [people],
  );
</script>

<!-- A scrolling region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label={label ?? t('title')} tabindex="0" bind:clientWidth={width}>
  <div class="head">{@render head()}</div>
  <div class="lists" style:--columns={columns.length}>
    {#each lists.filter((list) => list.length) as list, at (at)}
      <div class="list">
        <div class="row labels" aria-hidden="true">
          <span class="name"></span>
          {#each columns as column (column.value)}<span>{column.label}</span>{/each}
        </div>
        {#each list as person (person.id)}
          {const mark = $derived(chosen(person))}
          <div class={['line', { other: mark && usual && mark !== usual }]}>
            <div class="row" role="radiogroup" aria-label={person.name}>
              <span class="name">
                {person.name}
                {#if note?.(person)}<small>{note(person)}</small>{/if}
              </span>
              {#each columns as column (column.value)}
                <label>
                  <input
                    type="radio"
                    name="{id}-{person.id}"
                    aria-label={column.label}
                    checked={mark === column.value}
                    disabled={locked?.(person)}
                    onchange={() => onchoose(person, column.value)}
                  />
                  <span class="mark"><column.icon size={22} strokeWidth={2.6} /></span>
                </label>
              {/each}
            </div>
            {@render below?.(person)}
          </div>
        {/each}
      </div>
    {/each}
  </div>
  {@render after?.()}
  {#if foot}<div class="foot">{@render foot()}</div>{/if}
</section>

<style>
  section {
    flex: 1;
    display: flex;
    flex-direction: column;
    width: 100%;
    height: 100%;
    min-height: 0;
    overflow-y: auto;
    border-radius: var(--r-tile);
    background: var(--surface);
    color: var(--ink);
    container-type: inline-size;
  }
  section :global(:focus-visible) {
    outline-color: var(--ink);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 10px;
    padding: 8px 20px;
    border-bottom: 1px solid var(--line);
  }
  .lists {
    flex: 1 0 auto;
    display: flex;
    align-items: flex-start;
    gap: 20px;
    padding: 0 20px 8px;
  }
  .list {
    flex: 1;
    min-width: 0;
    max-width: 44rem;
  }
  .row {
    display: grid;
    grid-template-columns: minmax(0, 1fr) repeat(var(--columns), 4.5rem);
    align-items: center;
  }
  .labels {
    position: sticky;
    top: 0;
    z-index: 1;
    padding: 4px 0;
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    color: var(--ink-2);
    font-size: 0.9375rem;
    line-height: 1.2;
    text-align: center;
  }
  .line {
    border-bottom: 1px solid var(--line);
  }
  .other {
    background: var(--sunken);
  }
  .name {
    padding-left: 8px;
    font-size: 1.0625rem;
    line-height: 1.25;
  }
  .other .name {
    font-weight: 600;
  }
  small {
    display: block;
    font-size: 0.9375rem;
    font-weight: 400;
    color: var(--ink-2);
  }
  label {
    position: relative;
    display: grid;
    place-items: center;
    height: 48px;
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    appearance: none;
    border-radius: var(--r-small);
    cursor: pointer;
    outline-offset: -3px;
    /* Scrolled into view, a row must not stop under the labels or the counts. */
    scroll-margin-block: 6rem;
  }
  .mark {
    display: grid;
    place-items: center;
    width: 32px;
    height: 32px;
    border: 1.5px solid var(--line-strong);
    border-radius: 50%;
    color: transparent;
    pointer-events: none;
  }
  input:checked + .mark {
    border-color: transparent;
    color: var(--ink);
  }
  .other input:checked + .mark {
    background: var(--ink);
    color: var(--surface);
  }
  input:disabled {
    cursor: default;
  }
  input:disabled:not(:checked) + .mark {
    visibility: hidden;
  }
  .foot {
    position: sticky;
    bottom: 0;
    padding: 6px 28px 8px;
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
  @container (max-width: 30rem) {
    .head,
    .foot {
      position: static;
      padding-inline: 12px;
    }
    .lists {
      padding-inline: 4px;
    }
    .row {
      grid-template-columns: minmax(0, 1fr) repeat(var(--columns), 3.25rem);
    }
    .labels:lang(en) {
      font-size: 0.75rem;
    }
  }
  @container (max-width: 19rem) {
    .row {
      grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    }
    .name {
      grid-column: 1 / -1;
    }
    .line .name {
      padding-top: 6px;
    }
  }
  @media (max-height: 560px) {
    .foot {
      position: static;
    }
  }
</style>
