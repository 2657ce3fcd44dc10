<!-- A modal dialog; at phone size it rises from the bottom. It asks before it drops typed text. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import { later } from '$texts/vi/ui-later';
  import Button from './Button.svelte';
  import Dialog from './Dialog.svelte';
  import { TypedText } from './typed-text';

  interface Props {
    title: string;
    onclose: () => void;
    wide?: boolean;
    /** As high as the screen allows; its content may grow into the room. */
    tall?: boolean;
    /** The foot, of two short buttons at most, stays in sight while the content scrolls. */
    pinned?: boolean;
    /** Whether closing would lose something. Without it, the dialog watches its text fields. */
    unsaved?: boolean;
    children: Snippet;
    /** A button that closes without saving calls the function that the foot is given. */
    foot?: Snippet<[close: () => void]>;
    onsubmit?: () => void;
  }
  let {
    title,
    onclose,
    wide = false,
    tall = false,
    pinned = false,
    unsaved,
    children,
    foot,
    onsubmit,
  }: Props = $props();
  const id = $props.id();
  const t = texts(later);
  const typed = new TypedText();
  let element: HTMLDialogElement;
  let asking = $state(false);

  function close() {
    if (unsaved ?? typed.exists()) asking = true;
    else onclose();
  }

  function stay() {
    asking = false;
    // A browser lets a page refuse Escape only once in a row.
    if (!element.open) element.showModal();
  }

  function discard() {
    asking = false;
    onclose();
  }

  function show(dialog: HTMLDialogElement) {
    const before = document.activeElement;
    dialog.showModal();
    dialog.querySelector<HTMLElement>('.initial-focus')?.focus();
    return () => {
      dialog.close();
      if (before instanceof HTMLElement && before.isConnected) before.focus();
    };
  }
</script>

<dialog
  bind:this={element}
  {@attach show}
  class={{ wide, tall, pinned }}
  aria-labelledby={id}
  oncancel={(event) => {
    event.preventDefault();
    close();
  }}
  onfocusin={typed.onfocusin}
  oninput={typed.oninput}
>
  <form
    novalidate
    onsubmit={(event) => {
      event.preventDefault();
      onsubmit?.();
    }}
  >
    <h2 {id}>{title}</h2>
    <div class="body">{@render children()}</div>
    {#if foot}<div class="foot">{@render foot(close)}</div>{/if}
  </form>
</dialog>
{#if asking}
  <Dialog title={t('unsaved')} onclose={stay} onsubmit={stay}>
    <p>{t('unsavedClosing')}</p>
    {#snippet foot()}
      <Button onclick={discard}>{t('unsavedDrop')}</Button>
      <Button kind="primary" type="submit" class="initial-focus">{t('unsavedStay')}</Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  dialog {
    width: min(560px, calc(100vw - 32px));
    max-height: calc(100vh - 32px);
    max-height: calc(100dvh - 32px);
    padding: 0;
    border: 0;
    border-radius: var(--r-card);
    background: var(--paper);
    color: var(--ink);
    box-shadow: var(--shadow-float);
  }
  .wide {
    width: min(920px, calc(100vw - 32px - 2 * env(safe-area-inset-left, 0px)));
  }
  .tall {
    height: 100vh;
  }
  .tall form {
    min-height: 100%;
  }
  .tall .body {
    flex: 1;
  }
  dialog::backdrop {
    background: var(--backdrop);
  }
  form {
    display: flex;
    flex-direction: column;
    gap: 16px;
    padding: 24px;
  }
  h2 {
    font-size: 1.375rem;
    font-weight: 700;
  }
  .body {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 12px;
    padding-top: 4px;
  }
  .pinned {
    scroll-padding-bottom: 5rem;
  }
  .pinned > form {
    gap: 4px;
    padding-block: 12px 0;
  }
  .pinned > form > .foot {
    position: sticky;
    bottom: 0;
    flex-flow: row nowrap;
    padding-block: 8px calc(10px + var(--safe-bottom));
    background: var(--paper);
  }
  @media (max-width: 599px) {
    .pinned > form > .foot > :global(.button) {
      padding-inline: 6px;
    }
    dialog,
    .wide {
      width: 100vw;
      max-width: 100vw;
      max-height: calc(100vh - 72px);
      max-height: calc(100dvh - 72px);
      margin: auto 0 0;
      border-radius: var(--r-sheet) var(--r-sheet) 0 0;
      box-shadow: var(--shadow-sheet);
    }
    form {
      padding: 20px var(--side) calc(20px + var(--safe-bottom));
    }
    .foot {
      flex-direction: column-reverse;
      align-items: stretch;
    }
    .foot > :global(.button) {
      width: 100%;
    }
  }
</style>
