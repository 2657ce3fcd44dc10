<!-- The dialog that names a secretary, hands over the chair or readmits: pressing a name does it. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { t } from '$texts/vi/chair';
  import type { Asking, ConsoleController } from '$features/session/console/controller.svelte';
  import { labelsOf } from './labels';

  let { controller, asking }: { controller: ConsoleController; asking: Asking } = $props();
  const words = $derived(labelsOf(controller, asking.act));
  const planned = $derived(
    asking.act.command === 'name-secretary' && controller.view.planned_secretary,
  );
  const candidates = $derived(
    controller.view.people
      .filter((one) => {
        const { chair, mode, stage } = controller.view;
        if (one.id === chair || one.barred) return false;
        if (asking.act.command === 'readmit') return one.attendance === 'removed';
        if (asking.act.command === 'hand-chair') return one.official && one.connected;
        // In one room nobody needs a device, and before the roll call nobody is known to be here.
        const unknown = mode === 'in_room' && one.attendance === 'expected' && stage === 'open';
        return one.connected || one.attendance === 'present' || unknown;
      })
      .sort((a, b) => +(b.id === planned) - +(a.id === planned)),
  );
  const close = () => (controller.asking = null);
</script>

<Dialog title={words.head} wide onclose={close}>
  <p>{candidates.length ? words.line : t('ask.person.none')}</p>
  {#if controller.refused}<p class="warn" role="alert"><b>{controller.refused}</b></p>{/if}
  <div>
    {#each candidates as { id, name, title } (id)}
      <Button
        small
        kind={id === planned ? 'second' : 'quiet'}
        busy={!!controller.sending}
        onclick={() => controller.answer({ ...asking.act.body, person: id })}
      >
        {id === planned ? t('ask.person.planned', { name }) : title ? `${name}, ${title}` : name}
      </Button>
    {/each}
  </div>
  {#snippet foot()}<Button onclick={close}>{t('ask.cancel')}</Button>{/snippet}
</Dialog>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(15rem, 100%), 1fr));
    gap: 8px;
  }
  .warn {
    color: var(--warn);
  }
</style>
