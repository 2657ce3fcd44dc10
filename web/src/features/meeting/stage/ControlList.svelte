<!-- Controls below one another, as in a menu. -->
<script lang="ts">
  import ControlButton from './ControlButton.svelte';
  import type { Control } from './controls';

  interface Props {
    controls: readonly Control[];
    /** Called before the control's own action. */
    onpress: () => void;
  }
  let { controls, onpress }: Props = $props();
</script>

<div class="menu">
  {#each controls as control (control.id)}
    <ControlButton control={{ ...control, press: () => (onpress(), control.press()) }} />
  {/each}
</div>

<style>
  .menu {
    display: grid;
    margin: 0 -10px;
  }
  .menu :global(button) {
    flex-wrap: wrap;
    column-gap: 12px;
    font-size: 1.125rem;
  }
</style>
