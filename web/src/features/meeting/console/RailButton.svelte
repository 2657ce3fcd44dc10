<!-- A button of a rail: its sign above its name. -->
<script lang="ts">
  import type { LucideIcon } from '@lucide/svelte';
  import type { Snippet } from 'svelte';

  interface Props {
    label: string;
    icon?: LucideIcon;
    /** Of a button that opens a part of the console: whether that is open. */
    open?: boolean;
    /** How many things wait there. */
    mark?: number;
    onclick: () => void;
    children?: Snippet;
  }
  let { label, icon: Icon, open, mark = 0, onclick, children }: Props = $props();
</script>

<button aria-expanded={open} {onclick}>
  <span class="label">{label}</span>
  {#if Icon}
    <span class="sign">
      <Icon size={24} />{#if mark}<b>{mark}</b>{/if}
    </span>
  {/if}
  {@render children?.()}
</button>

<style>
  button {
    flex: none;
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 2px;
    min-height: 68px;
    padding: 8px 4px;
    border: 0;
    background: none;
    color: var(--ink-2);
    font-size: 0.9375rem;
    font-weight: 500;
    line-height: 1.25;
  }
  button[aria-expanded='true'] {
    background: var(--sunken);
    color: var(--ink);
    box-shadow: inset 0 -3px var(--ink);
  }
  @media (hover: hover) {
    button:hover {
      background: var(--sunken);
    }
  }
  button:focus-visible {
    outline-offset: -3px;
  }
  .sign {
    order: -1;
    display: flex;
    align-items: center;
    gap: 4px;
  }
  b {
    min-width: 1.6em;
    padding: 0 4px;
    border-radius: 1em;
    background: var(--ink);
    color: var(--surface);
    line-height: 1.6;
  }
</style>
