<!-- One button of the room's control row: its name and its state. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    label: string;
    state: string;
    pressed?: boolean;
    onclick: () => void;
    icon: Snippet;
  }
  let { label, state, pressed, onclick, icon }: Props = $props();
</script>

<button {onclick} aria-pressed={pressed}>
  {@render icon()}
  <b>{label}</b>
  <span>{state}</span>
</button>

<style>
  button {
    flex: 1 1 60px;
    min-width: 0;
    min-height: 76px;
    display: flex;
    flex-direction: column;
    align-items: center;
    gap: 1px;
    padding: 6px 0;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    font-size: 1rem;
    line-height: 1.35;
  }
  :global(nav.many) > button {
    flex: 1 1 max(30%, 6rem);
    flex-flow: row wrap;
    place-content: center;
    gap: 0 3px;
    min-height: 48px;
    padding: 2px 0;
    line-height: 1.2;
  }
  :global(nav.many) > button :global(svg) {
    width: 18px;
    height: 18px;
  }
  /* On a touch screen the last touch would stay marked. */
  @media (hover: hover) {
    button:hover {
      background: var(--sunken);
    }
  }
  b {
    letter-spacing: -0.02em;
  }
  span {
    width: 100%;
    color: var(--ink-2);
  }
</style>
