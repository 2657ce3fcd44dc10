<!-- The row at the foot of a phone's console, which stays under every panel. -->
<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import { texts } from '$lib/i18n';
  import { sheets } from '$lib/ui/sheets.svelte';
  import { t } from '$texts/vi/chair';
  import { roomStage } from '$texts/vi/room-stage';
  import ControlButton from '../stage/ControlButton.svelte';
  import type { Control } from '../stage/controls';

  let { controls, onmore }: { controls: Control[]; onmore: () => void } = $props();
  const stage = texts(roomStage);
  const more: Control = $derived({
    id: 'more',
    label: stage('more'),
    state: t('head.more').toLowerCase(),
    icon: Ellipsis,
    press: onmore,
  });
</script>

<!-- An open sheet draws its own row. -->
<footer class={['on-stage', { covered: sheets.open.length > 0 }]}>
  <div role="group" aria-label={stage('controls')}>
    {#each [...controls, more] as control (control.id)}<ControlButton {control} stacked />{/each}
  </div>
</footer>

<style>
  footer {
    --ink: var(--on-stage);
    --ink-2: var(--on-stage-2);
    --sunken: var(--stage-2);
    grid-area: controls;
    position: sticky;
    bottom: 0;
    z-index: 6;
    padding: 2px 2px calc(2px + var(--safe-bottom));
    background: var(--stage);
    color: var(--on-stage);
  }
  .covered {
    visibility: hidden;
  }
  div {
    display: grid;
    grid-template-columns: 24fr 28fr 24fr 24fr;
  }
  footer div :global(.stacked) {
    padding-inline: 0;
    font-size: min(0.9375rem, 17px, 4.8vw);
  }
</style>
