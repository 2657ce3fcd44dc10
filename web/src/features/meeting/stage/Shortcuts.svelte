<!-- The controls' keyboard shortcuts, and the sheet that lists them. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Keys from '$lib/ui/Keys.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import { controlFor, type Control } from './controls';

  let { controls, open = $bindable() }: { controls: readonly Control[]; open: boolean } = $props();
  const t = texts(roomStage);
  const modifier = /Mac|iPad/.test(navigator.userAgent) ? 'Option' : 'Alt';
  const keys = $derived(
    controls.flatMap(({ letter, label }) => (letter ? [[`${modifier} + ${letter}`, label]] : [])),
  );

  /** The focus is elsewhere, so a screen reader must be told what the key has switched. */
  let last = $state('');
  const switched = $derived(controls.find((one) => one.id === last && one.pressed !== undefined));

  function onkeydown(event: KeyboardEvent) {
    const control = controlFor(event, controls);
    last = control?.id ?? last;
    if (!control) return;
    event.preventDefault();
    if (!event.repeat) control.press();
  }
</script>

<svelte:window {onkeydown} />

<span class="sr" role="status">{switched ? `${switched.label} ${switched.state ?? ''}` : ''}</span>
{#if open}
  <Dialog title={t('shortcuts')} onclose={() => (open = false)}>
    <p><Keys {keys} /></p>
    {#snippet foot()}<Button onclick={() => (open = false)}>{t('close')}</Button>{/snippet}
  </Dialog>
{/if}

<style>
  p {
    display: grid;
    gap: 10px;
  }
</style>
