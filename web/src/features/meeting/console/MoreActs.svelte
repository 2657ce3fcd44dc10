<!-- The dialog of commands that the bar does not offer. On a phone it also has the controls for
     which the row has no room. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import { t } from '$texts/vi/chair';
  import GuideLink from '$features/guide/GuideLink.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import CaptionsButton from '$features/recordings/transcription/CaptionsButton.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import ControlGroups from '../stage/ControlGroups.svelte';
  import type { Control } from '../stage/controls';
  import type { Bar } from './bar';
  import RoomDevices from './RoomDevices.svelte';
  import { labelsOf } from './labels';
  import { otherActs } from './other-acts';

  interface Props {
    controller: ConsoleController;
    bar: Bar;
    panels: Control[];
    device: Control[];
    onleave?: () => void;
    onclose: () => void;
  }
  let { controller, bar, panels, device, onleave, onclose }: Props = $props();

  const action = new Action({ stepUp: true });
  const inBar = $derived(controller.offer ? [] : [bar.main, ...bar.places].filter((act) => !!act));

  function choose(press: () => void) {
    onclose();
    press();
  }
</script>

<Dialog title={t('more.title')} {onclose} pinned>
  {#if panels.length}
    <div>
      {#each panels as { id, label, state, press } (id)}
        <Button small onclick={() => choose(press)}>{label} {state}</Button>
      {/each}
    </div>
  {/if}
  {#each otherActs(controller.view, inBar) as { name, acts } (name)}
    <div role="group" aria-labelledby="more-{name}">
      <h3 id="more-{name}">{t(`more.${name}`)}</h3>
      {#each acts as act, index (index)}
        <Button small kind="quiet" onclick={() => choose(() => controller.press(act))}
          >{labelsOf(controller, act).button}</Button
        >
      {/each}
    </div>
  {/each}
  <ControlGroups controls={device} onpress={onclose}>
    {#if controller.view.mode !== 'online'}
      <Button small kind="quiet" href="/phien/{controller.view.id}/may-chieu" target="_blank">
        {t('more.projector')}
      </Button>
    {/if}
    <CaptionsButton id={controller.view.id} />
    <GuideLink to={controller.chairs ? 'chu-tri' : 'thu-ky'} />
  </ControlGroups>
  {#if controller.pairsHall}<RoomDevices session={controller.view.id} {action} />{/if}
  <Technical>{t('head.log', { lines: controller.view.head.seq })}</Technical>
  {#snippet foot()}
    {#if onleave}<Button kind="quiet" onclick={() => choose(onleave)}>{t('leave.leave')}</Button
      >{/if}
    <Button onclick={onclose}>{t('ask.cancel')}</Button>
  {/snippet}
</Dialog>
<StepUp {action} />

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 9rem), 1fr));
    gap: 8px;
  }
  div > :global(.button.small) {
    padding: 2px 6px;
    font-size: 1rem;
    line-height: 1.2;
  }
  h3 {
    grid-column: 1 / -1;
    font-size: 1rem;
    color: var(--ink-2);
  }
</style>
