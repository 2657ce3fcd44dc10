<!-- Before the opening: who is in the waiting room, is the recorder ready, the room's device. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import FileText from '@lucide/svelte/icons/file-text';
  import MapPin from '@lucide/svelte/icons/map-pin';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Users from '@lucide/svelte/icons/users-round';
  import { Action } from '$lib/state/action.svelte';
  import { t } from '$texts/vi/chair';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import RoomDevices from '../RoomDevices.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import { t as course } from '$texts/vi/course';

  let { controller }: { controller: ConsoleController } = $props();
  const here = $derived(controller.view.people.filter((person) => person.connected).length);
  const ready = $derived(controller.view.recorder.state === 'recording');
  const reason = $derived(controller.view.recorder.reason);
  const action = new Action({ stepUp: true });
</script>

<Panel title={t('waiting.title')}>
  <ul>
    <li><Users size={22} /><span>{t('waiting.here', { n: here })}</span></li>
    {#if controller.view.mode === 'in_room'}<li>
        <MapPin size={22} /><span>{course('room.unrecorded')}</span>
      </li>{:else if controller.view.kind !== 'rehearsal'}
      <li class={ready ? 'ok' : 'warn'}>
        {#if ready}<Check size={22} />{:else}<TriangleAlert size={22} />{/if}
        <span>
          <b>{t('waiting.recorder')}</b>:
          {ready
            ? t('waiting.recorder.ready')
            : t(reason ? 'waiting.recorder.not' : 'waiting.recorder.notYet', { reason })}
        </span>
      </li>
    {/if}
    <li>
      <FileText size={22} /><span>
        {t('waiting.documents', { n: controller.view.documents.length })}
      </span>
    </li>
    {#if controller.pairsHall}
      <li>
        <MapPin size={22} />
        <RoomDevices {controller} {action} />
      </li>
    {/if}
  </ul>
</Panel>
<StepUp {action} />

<style>
  ul {
    display: flex;
    flex-direction: column;
    gap: 14px;
  }
  li {
    display: flex;
    gap: 14px;
  }
  .ok :global(svg) {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
