<!-- One control: icon, name and state. -->
<script lang="ts">
  import type { Control } from './controls';

  interface Props {
    control: Control;
    /** The icon above the words, where width is short. */
    stacked?: boolean;
  }
  let { control, stacked = false }: Props = $props();
</script>

<button
  type="button"
  class={{ stacked, warn: control.warn }}
  data-control={control.id}
  aria-pressed={control.pressed}
  aria-disabled={control.disabled || undefined}
  aria-keyshortcuts={control.letter && `Alt+${control.letter}`}
  onclick={() => control.disabled || control.press()}
>
  <control.icon size={22} />
  <b>{control.label}</b>
  {#if control.state}<span>{control.state}</span>{/if}
</button>

<style>
  button {
    display: flex;
    align-items: center;
    gap: 0 8px;
    min-width: 48px;
    min-height: 48px;
    padding: 2px 10px;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    font-size: 1rem;
    line-height: 1.2;
    text-align: left;
  }
  .stacked {
    flex-direction: column;
    padding: 4px 2px 2px;
    font-size: 0.9375rem;
    letter-spacing: -0.01em;
    text-align: center;
  }
  .warn {
    --ink-2: var(--warn-on-stage);
    color: var(--warn-on-stage);
  }
  [aria-disabled] {
    opacity: 0.5;
    cursor: default;
  }
  span {
    color: var(--ink-2);
  }
  button:focus-visible {
    outline-offset: -3px;
  }
  /* On a touch screen the last touch would stay marked. */
  @media (hover: hover) {
    button:hover {
      background: var(--sunken);
    }
  }
</style>
