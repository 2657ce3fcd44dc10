<!-- The dialog for leaving a console, which offers to hand the chair over. -->
<script lang="ts">
  import { go } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  let { controller, onclose }: { controller: ConsoleController; onclose: () => void } = $props();

  async function leave() {
    // The log tells who left; the chair cannot, and is missed as soon as the connection is gone.
    if (controller.may('leave') && !(await controller.send('leave', {}))) return onclose();
    go(`/phien/${controller.view.id}`);
  }
  function handOver() {
    onclose();
    controller.do('hand-chair');
  }
</script>

<Dialog title={t('leave.title')} {onclose}>
  <p>
    {#if controller.chairs}{t('leave.chair')}{:else if controller.may('leave')}{t(
        'leave.member',
      )}{:else}{t('leave.early')}{/if}
  </p>
  {#snippet foot()}
    <Button onclick={onclose}>{t('leave.stay')}</Button>
    <Button busy={!!controller.sending} onclick={leave}>{t('leave.leave')}</Button>
    {#if controller.chairs && controller.may('hand-chair')}
      <Button kind="primary" onclick={handOver}>{t('act.hand_chair')}</Button>
    {/if}
  {/snippet}
</Dialog>
