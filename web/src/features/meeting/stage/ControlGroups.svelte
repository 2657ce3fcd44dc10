<!-- The controls of a menu, in their groups. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import { roomStage } from '$texts/vi/room-stage';
  import ControlButton from './ControlButton.svelte';
  import { GROUPS, type Control } from './controls';

  interface Props {
    controls: readonly Control[];
    /** Called before the control's own action. */
    onpress: () => void;
    /** Further buttons of the group `device`. */
    children: Snippet;
  }
  let { controls, onpress, children }: Props = $props();
  const t = texts(roomStage);
  const id = $props.id();
</script>

<div class="menu">
  {#each GROUPS as name (name)}
    {const members = $derived(controls.filter(({ group = 'session' }) => group === name))}
    {#if members.length || name === 'device'}
      <div role="group" aria-labelledby="{id}-{name}">
        <h3 id="{id}-{name}">{t(`group.${name}`)}</h3>
        {#each members as control (control.id)}
          <ControlButton control={{ ...control, press: () => (onpress(), control.press()) }} />
        {/each}
        {#if name === 'device'}{@render children()}{/if}
      </div>
    {/if}
  {/each}
</div>

<style>
  .menu {
    display: grid;
    gap: 4px;
  }
  [role='group'] {
    display: grid;
    grid-template-columns: 1fr 1fr;
    column-gap: 4px;
  }
  h3 {
    grid-column: 1 / -1;
    border-bottom: 1px solid var(--line);
    color: var(--ink-2);
    font-size: min(1rem, 4.8vw);
  }
  /* Two columns of words cannot grow as far as running text. */
  .menu div > :global(:is([data-control], .button.small)) {
    padding: 0 2px;
    font-size: min(1.0625rem, 5.4vw);
    line-height: 1.2;
  }
  .menu div > :global([data-control]) {
    display: grid;
    grid-template-columns: auto 1fr;
    align-content: center;
    column-gap: 6px;
  }
  .menu :global([data-control] span) {
    grid-column: 2;
  }
</style>
