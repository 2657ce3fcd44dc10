<!-- A tab list. Arrow keys move, as in every tab list. -->
<script lang="ts" generics="V extends string">
  import './sub-tabs.css';

  interface Props {
    label: string;
    tabs: { value: V; label: string; count?: number; mark?: number }[];
    value: V;
    /** The shown panel's id is `<panel>-<value>`. */
    panel: string;
  }
  let { label, tabs, value = $bindable(), panel }: Props = $props();
  let list: HTMLElement;

  function move(event: KeyboardEvent) {
    const now = tabs.findIndex((tab) => tab.value === value);
    const next = { ArrowRight: now + 1, ArrowLeft: now - 1, Home: 0, End: tabs.length - 1 }[
      event.key
    ];
    if (next === undefined) return;
    event.preventDefault();
    const tab = tabs[(next + tabs.length) % tabs.length];
    if (!tab) return;
    value = tab.value;
    list.querySelector<HTMLElement>(`#${panel}-tab-${tab.value}`)?.focus();
  }
</script>

<div
  class="sub-tabs"
  role="tablist"
  tabindex="-1"
  aria-label={label}
  bind:this={list}
  onkeydown={move}
>
  {#each tabs as tab (tab.value)}
    <button
      id="{panel}-tab-{tab.value}"
      role="tab"
      aria-selected={tab.value === value}
      aria-controls={tab.value === value ? `${panel}-${tab.value}` : undefined}
      tabindex={tab.value === value ? 0 : -1}
      onclick={() => (value = tab.value)}
    >
      {tab.label}
      {#if tab.count !== undefined}<span>{tab.count}</span>{/if}
      {#if tab.mark}<b>{tab.mark}</b>{/if}
    </button>
  {/each}
</div>

<style>
  span {
    color: var(--ink-3);
    font-weight: 400;
  }
  b {
    text-align: center;
    min-width: 24px;
    padding: 0 6px;
    border-radius: var(--r-chip);
    background: var(--warn);
    color: var(--surface);
    font-size: 1rem;
  }
</style>
