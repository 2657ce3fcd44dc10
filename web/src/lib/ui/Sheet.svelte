<!-- A bottom sheet over the room. The header, urgent notices and the row of controls stay in
     reach around it. -->
<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import X from '@lucide/svelte/icons/x';
  import { texts } from '$lib/i18n';
  import { ui } from '$texts/vi/ui';
  import { sheets } from './sheets.svelte';

  interface Props {
    label: string;
    /** Escape does nothing: the person must decide. */
    firm?: boolean;
    onclose?: () => void;
    /** Draw a button that closes it: the foot may have its own. */
    closer?: boolean;
    /** The strip of stage above the sheet. */
    above?: Snippet;
    children: Snippet;
    foot?: Snippet;
    /** The foot stays in sight on a short screen too. */
    apart?: boolean;
    /** The content fills the sheet and scrolls by itself. */
    filled?: boolean;
    /** Draw the label as the sheet's heading. */
    title?: boolean;
    /** Without notices and controls, for the secret slip. */
    bare?: boolean;
  }
  let {
    label,
    firm = false,
    onclose,
    closer = true,
    above,
    children,
    foot,
    apart = false,
    filled = false,
    title = false,
    bare = false,
  }: Props = $props();
  const t = texts(ui);
  const id = $props.id();
  const framed = $derived(!bare && sheets.open[0] === id);

  function show(dialog: HTMLDialogElement) {
    const before = document.activeElement;
    dialog.showModal();
    // The sheet as a whole: a ring around its first part would look like a choice.
    dialog.focus();
    sheets.add(id);
    return () => {
      dialog.close();
      sheets.remove(id);
      // The page's own row of controls is hidden until the next update.
      void tick().then(() => before instanceof HTMLElement && before.focus());
    };
  }
</script>

<dialog
  {@attach show}
  tabindex="-1"
  aria-label={label}
  oncancel={(event) => {
    event.preventDefault();
    if (!firm) onclose?.();
  }}
>
  <div class="above on-stage">{@render above?.()}</div>
  <div class={['sheet', { apart: apart || filled, filled }]}>
    {#if framed}{@render sheets.notices?.()}{/if}
    {#if title || (closer && !firm && onclose)}
      <div class="head">
        {#if title}<h2>{label}</h2>{:else}<span></span>{/if}
        {#if closer && !firm && onclose}
          <button class="close" onclick={onclose}><X size={22} /> {t('close')}</button>
        {/if}
      </div>
    {/if}
    <!-- A scrolling region must be reachable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="body" tabindex="0" role="region" aria-label={label}>{@render children()}</div>
    {#if foot}<div class="foot">{@render foot()}</div>{/if}
  </div>
  <div class="below">
    {#if framed}{@render sheets.controls?.(true)}{/if}
  </div>
</dialog>

<style>
  dialog {
    width: 100%;
    max-width: 100%;
    height: 100vh;
    height: 100dvh;
    max-height: none;
    margin: 0;
    padding: 0 0 var(--safe-bottom);
    padding-inline: var(--safe-sides);
    border: 0;
    background: var(--stage);
    color: var(--ink);
  }
  dialog[open] {
    display: grid;
    grid-template: 'above' auto 'sheet' minmax(0, 1fr) 'below' auto / 100%;
  }
  dialog:focus-visible {
    outline: none;
  }
  dialog::backdrop {
    background: var(--stage);
  }
  .below {
    grid-area: below;
  }
  .above {
    display: grid;
    min-height: 48px;
    color: var(--on-stage);
  }
  /* The hidden inputs of choices are placed in it: beyond it they would let the dialog scroll. */
  .sheet {
    position: relative;
    grid-area: sheet;
    overflow-y: auto;
    display: flex;
    flex-direction: column;
    background: var(--paper);
    border-radius: var(--r-card);
    animation: rise var(--rise) ease-out;
  }
  @keyframes rise {
    from {
      transform: translateY(32px);
      opacity: 0;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .sheet {
      animation: none;
    }
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    padding: 12px 12px 4px var(--side);
  }
  .close {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    min-height: 48px;
    padding: 6px 12px;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    font-weight: 600;
    font-size: 1.0625rem;
  }
  .body {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    overscroll-behavior: contain;
    padding: 8px var(--side) 16px;
  }
  .body:first-child {
    padding-top: 12px;
    border-radius: inherit;
  }
  .filled .body {
    min-height: 14rem;
    padding: 0;
  }
  .body:focus-visible {
    outline-offset: -3px;
  }
  .foot {
    padding: 8px var(--side) 10px;
  }
  /* On a short or enlarged screen the foot would leave no room to read: all scrolls together. */
  @media (max-height: 42em) {
    .sheet:not(.apart) .body {
      flex: none;
      overflow: visible;
    }
    .foot {
      margin-top: auto;
    }
  }
  @media (max-height: 30em) and (min-width: 35em), (max-height: 480px) and (min-width: 700px) {
    dialog[open] {
      grid-template: 'above below' auto 'sheet sheet' minmax(0, 1fr) / 45% 55%;
    }
  }
  @media (min-width: 800px) and (min-height: 30.1em) {
    dialog {
      width: 520px;
      margin: 0 0 0 auto;
    }
    dialog::backdrop {
      background: var(--backdrop);
    }
  }
</style>
