<!-- The one panel that a rail has opened. -->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { t } from '$texts/vi/chair';
  import InConsole from '../followup/InConsole.svelte';
  import PapersPanel from '$features/documents/papers/PapersPanel.svelte';
  import type { Notebook } from '../secretary/notebook.svelte';
  import Writing from '../secretary/Writing.svelte';
  import AgendaColumn from './AgendaColumn.svelte';
  import Chat from './Chat.svelte';
  import type { ConsoleController, PanelName } from '$features/session/console/controller.svelte';
  import FloorQueue from './FloorQueue.svelte';
  import PeopleColumn from './PeopleColumn.svelte';
  import Scroll from './Scroll.svelte';

  interface Props {
    controller: ConsoleController;
    live: LiveSession;
    name: PanelName | 'minutes';
    notebook: Notebook;
    onclose: () => void;
  }
  let { controller, live, name, notebook, onclose: close }: Props = $props();
  const title = $derived(name === 'minutes' ? t('rail.minutes') : t(`panel.${name}`));

  /** The focus comes here, and goes back to the button that opened the panel. */
  function focused(panel: HTMLElement) {
    const before = document.activeElement;
    panel.focus({ preventScroll: true });
    return () => {
      const lost = document.activeElement === document.body;
      if (before instanceof HTMLElement && (lost || panel.contains(document.activeElement)))
        before.focus({ preventScroll: true });
    };
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div
  class={['panel', { left: name === 'agenda' }]}
  tabindex="-1"
  {@attach focused}
  onkeydown={(event) => {
    if (event.key === 'Escape' && !document.querySelector('dialog[open]')) close();
  }}
>
  <header>
    <h2>{title}</h2>
    <button aria-label={t('panel.close')} onclick={close}><X size={24} /></button>
  </header>
  {#if name === 'minutes'}<Writing {controller} {live} {notebook} />{:else}<Scroll label={title}>
      {#if name === 'agenda'}<AgendaColumn {controller} />
      {:else if name === 'people'}<PeopleColumn {controller} />
      {:else if name === 'queue'}<FloorQueue {controller} />
      {:else if name === 'papers'}<PapersPanel {live} onshown={close} />
      {:else if name === 'tasks'}<InConsole {controller} steps />
      {:else}<Chat {controller} />{/if}
    </Scroll>{/if}
</div>

<style>
  .panel {
    flex: none;
    display: flex;
    flex-direction: column;
    min-height: 0;
    width: var(--panel-width, 23rem);
    border-inline: 1px solid var(--line);
    background: var(--surface);
    outline: none;
  }
  .left {
    order: -1;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 0 4px 0 20px;
    border-bottom: 1px solid var(--line);
  }
  h2 {
    font-size: 1.125rem;
  }
  button {
    flex: none;
    display: grid;
    place-items: center;
    width: 48px;
    height: 48px;
    border: 0;
    background: none;
  }
  button:focus-visible {
    outline-offset: -3px;
  }
</style>
