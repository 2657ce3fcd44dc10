<!-- The dialog of commands that the bar does not offer. On a phone it also has the controls for
     which the row has no room, and shows one part at a time. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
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

  type Part = 'current' | 'corrections' | 'session' | 'device' | 'room';

  interface Props {
    controller: ConsoleController;
    bar: Bar;
    compact: boolean;
    panels: Control[];
    device: Control[];
    onleave?: () => void;
    onclose: () => void;
  }
  let { controller, bar, compact, panels, device, onleave, onclose }: Props = $props();

  const action = new Action({ stepUp: true });
  const inBar = $derived(controller.offer ? [] : bar.places.filter((act) => !!act));
  const groups = $derived(
    otherActs(controller.view, inBar).map((group) => ({
      ...group,
      part: group.name === 'ending' ? ('session' as const) : group.name,
    })),
  );
  const direct = $derived([
    ...panels,
    ...device.filter(({ group = 'session' }) => group === 'session'),
  ]);
  const further = $derived<Part[]>([
    ...new Set(groups.map(({ part }) => part).filter((part) => part !== 'current')),
    'device',
    ...(controller.pairsHall ? (['room'] as const) : []),
  ]);
  let opened = $state<Part>('current');
  const shows = (part: Part) => !compact || part === opened;

  function choose(press: () => void) {
    onclose();
    press();
  }
</script>

<!-- A new dialog for each part takes the focus, and a screen reader says its title. -->
{#key opened}
  <Dialog title={shows('current') ? t('more.title') : t(`more.${opened}`)} {onclose} pinned>
    {#if direct.length && shows('current')}
      <div>
        {#each direct as { id, label, state, press } (id)}
          <Button small onclick={() => choose(press)}>{label} {state}</Button>
        {/each}
      </div>
    {/if}
    {#each groups.filter(({ part }) => shows(part)) as { name, acts } (name)}
      <div role="group" aria-label={t(`more.${name}`)}>
        {#if !compact || name !== opened}<h3>{t(`more.${name}`)}</h3>{/if}
        {#each acts as act, index (index)}
          <Button small kind="quiet" onclick={() => choose(() => controller.press(act))}>
            {labelsOf(controller, act).button}
          </Button>
        {/each}
      </div>
    {/each}
    {#if compact && shows('current')}
      <div class="parts">
        {#each further as part (part)}
          <Button small kind="quiet" onclick={() => (opened = part)}>
            {#snippet icon()}<ChevronRight size={18} />{/snippet}
            {t(`more.${part}`)}
          </Button>
        {/each}
      </div>
    {/if}
    {#if shows('device')}
      <ControlGroups
        controls={device.filter((control) => !direct.includes(control))}
        onpress={onclose}
      >
        {#if controller.view.mode !== 'online'}
          <Button small kind="quiet" href="/phien/{controller.view.id}/may-chieu" target="_blank">
            {t('more.projector')}
          </Button>
        {/if}
        <CaptionsButton id={controller.view.id} />
        <GuideLink to={controller.chairs ? 'chu-tri' : 'thu-ky'} />
      </ControlGroups>
    {/if}
    {#if controller.pairsHall && shows('room')}
      <RoomDevices {controller} {action} />{/if}
    {#if shows('device')}
      <Technical>{t('head.log', { lines: controller.view.head.seq })}</Technical>
    {/if}
    {#snippet foot()}
      {#if !shows('current')}
        <Button kind="quiet" onclick={() => (opened = 'current')}>{t('more.back')}</Button>
      {:else if onleave}<Button kind="quiet" onclick={() => choose(onleave)}>
          {t('leave.leave')}
        </Button>{/if}
      <Button onclick={onclose}>{t('ask.cancel')}</Button>
    {/snippet}
  </Dialog>
{/key}
<StepUp {action} />

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(45%, 9rem), 1fr));
    gap: 8px;
  }
  div > :global(.button.small) {
    padding: 2px 6px;
    font-size: min(1rem, 5.4vw);
    line-height: 1.2;
  }
  .parts > :global(.button.small) {
    flex-flow: row-reverse nowrap;
    justify-content: space-between;
    gap: 0;
    border-color: transparent;
    background: var(--sunken);
  }
  h3 {
    grid-column: 1 / -1;
    font-size: 1rem;
    color: var(--ink-2);
  }
</style>
