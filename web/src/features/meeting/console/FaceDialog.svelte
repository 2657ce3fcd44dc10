<!-- The actions for the person whose tile was pressed. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import GuestPanel from '../guest/GuestPanel.svelte';
  import type { Control } from '../stage/controls';
  import RosterRow from './RosterRow.svelte';

  interface Props {
    controller: ConsoleController;
    id: string;
    /** This person shares a screen. */
    shares: boolean;
    pin: Pick<Control, 'label' | 'press'>;
    onclose: () => void;
  }
  let { controller, id, shares, pin, onclose }: Props = $props();
  const member = $derived(controller.view.people.find((person) => person.id === id));

  function closeAfterAction(event: MouseEvent) {
    if (event.target instanceof Element && event.target.closest('button')) onclose();
  }

  function stopShare() {
    controller.do('mute', { person: id, source: 'screen' });
    onclose();
  }

  function pressPin() {
    pin.press();
    onclose();
  }
</script>

<Dialog title={controller.name(id)} {onclose}>
  <div role="presentation" onclick={closeAfterAction}>
    {#if member}
      <ul><RosterRow {controller} person={member} alone /></ul>
    {:else}
      <GuestPanel {controller} only={id} />
    {/if}
  </div>
  {#snippet foot()}
    {#if member && shares && controller.may('mute')}
      <Button small kind="quiet" onclick={stopShare}>{t('share.stop')}</Button>
    {/if}
    <Button small kind="quiet" onclick={pressPin}>{pin.label}</Button>
    <Button small onclick={onclose}>{t('panel.close')}</Button>
  {/snippet}
</Dialog>
