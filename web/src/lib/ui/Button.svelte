<!-- A button or link. `blocked` holds the reason why not: it stays focusable and repeats it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Lock from '@lucide/svelte/icons/lock';

  // Named one by one: spreading them would load Svelte's code for attributes of any name.
  interface Props {
    kind?: 'primary' | 'second' | 'quiet';
    /** Small: 48 px high, for use inside rows. */
    small?: boolean;
    /** Fill the width of the parent. */
    wide?: boolean;
    /** Why it may not be pressed now, as a sentence. */
    blocked?: string;
    /** The reason already stands beside the button: do not draw it twice. */
    quietReason?: boolean;
    lock?: boolean;
    busy?: boolean;
    type?: 'button' | 'submit';
    href?: string;
    class?: string;
    'aria-describedby'?: string;
    download?: string;
    target?: string;
    onclick?: (event: MouseEvent) => void;
    /** Called instead of `onclick` while it is busy or blocked. */
    onignored?: () => void;
    icon?: Snippet;
    children: Snippet;
  }
  let {
    kind = 'second',
    small = false,
    wide = false,
    blocked = '',
    quietReason = false,
    lock = true,
    busy = false,
    type = 'button',
    href,
    onclick,
    onignored,
    icon,
    children,
    class: extra,
    target,
    download,
    'aria-describedby': described,
  }: Props = $props();

  let said = $state('');
  $effect(() => {
    if (!blocked) said = '';
  });

  function press(event: MouseEvent) {
    if (blocked || busy) {
      event.preventDefault();
      onignored?.();
      // Emptied first, so that a screen reader speaks the same words again.
      said = '';
      requestAnimationFrame(() => (said = blocked));
      return;
    }
    onclick?.(event);
  }
</script>

{#if href && !blocked}
  <a
    {href}
    {target}
    {download}
    class={['button', kind, extra, { small, wide }]}
    aria-describedby={described}
    {onclick}
  >
    {@render icon?.()}
    <span>{@render children()}</span>
  </a>
{:else}
  <button
    {type}
    class={['button', blocked ? 'blocked' : kind, extra, { small, wide, busy }]}
    aria-disabled={blocked || busy ? 'true' : undefined}
    onclick={press}
    aria-describedby={described}
  >
    {#if blocked && lock}<Lock size={small ? 20 : 24} />{:else}{@render icon?.()}{/if}
    <span>{@render children()}</span>
  </button>
{/if}
<span class={quietReason ? 'sr' : 'why'} role="status">{said}</span>

<style>
  .button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 14px;
    min-height: 60px;
    padding: 10px 24px;
    border: 1.5px solid transparent;
    border-radius: var(--r-control);
    background: var(--surface);
    font-size: 1.1875rem;
    font-weight: 600;
    line-height: 1.3;
    text-align: center;
    text-decoration: none;
    color: var(--ink);
    transition: background-color var(--fade);
  }
  .wide {
    display: flex;
    width: 100%;
  }
  .small {
    min-height: 48px;
    padding: 6px 16px;
    gap: 10px;
    border-radius: var(--r-small);
    font-size: 1.0625rem;
  }
  .primary {
    background: var(--red);
    color: var(--on-red);
  }
  .primary:active {
    background: var(--red-press);
  }
  .second {
    border: 2px solid var(--ink);
  }
  .quiet {
    border-color: var(--line-strong);
  }
  /* On a touch screen the last touch would stay marked. */
  @media (hover: hover) {
    .primary:hover {
      background: var(--red-press);
    }
    .second:hover,
    .quiet:hover {
      background: var(--sunken);
    }
  }
  .blocked {
    background: var(--sunken);
    border: 2px dashed var(--line-strong);
    color: var(--ink-2);
    cursor: default;
  }
  .busy {
    cursor: progress;
  }
  .why {
    display: block;
    font-size: 1rem;
    color: var(--warn);
    font-weight: 600;
  }
  .why:empty {
    display: none;
  }
</style>
