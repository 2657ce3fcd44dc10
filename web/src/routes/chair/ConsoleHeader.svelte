<!-- The console's header: recording, the log's length, the clock, and the user. -->
<script lang="ts">
  import BookCheck from '@lucide/svelte/icons/book-check';
  import Lock from '@lucide/svelte/icons/lock';
  import LogOut from '@lucide/svelte/icons/log-out';
  import { MediaQuery } from 'svelte/reactivity';
  import { clock, day, duration } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import { t } from '$texts/vi/chair';
  import { secondsSince } from './clock';
  import type { ConsoleController } from './controller.svelte';
  import { t as course } from '$texts/vi/course';

  let { controller, onleave }: { controller: ConsoleController; onleave?: () => void } = $props();
  /** There the log's length and the session's name stand with the agenda. */
  const phone = new MediaQuery('max-width: 599px');
  const me = $derived(controller.person(controller.view.me));
  const recorded = $derived(
    controller.view.recorder.state === 'recording' && controller.view.recorder.since
      ? duration(secondsSince(controller.view.recorder.since, controller.now))
      : '',
  );
  const role = $derived.by(() => {
    const roles = controller.view.my_roles;
    const post = me?.title ?? '';
    if (roles.includes('chair')) return [t('head.role.chair'), post].filter(Boolean).join(', ');
    if (roles.includes('secretary')) return t('head.role.secretary');
    if (roles.includes('deputy')) return t('head.role.deputy');
    return post || t('head.role.member');
  });
</script>

{#snippet leave()}
  <Button small kind="quiet" onclick={onleave}>
    {#snippet icon()}<LogOut size={20} />{/snippet}
    {t('leave.leave')}
  </Button>
{/snippet}

<WorkHeader
  title={controller.view.cell_name}
  detail={phone.current ? '' : `${controller.view.title}, ${day(controller.view.starts_at)}`}
  who={me?.name ?? ''}
  {role}
  {onleave}
  end={onleave && leave}
>
  {#snippet chips()}
    {#if controller.view.closed_at}
      <Chip kind="ok">
        {#snippet icon()}<Lock size={18} />{/snippet}
        {t('head.closed', { time: clock(controller.view.closed_at) })}
      </Chip>
    {:else if controller.view.mode === 'in_room'}
      <Chip>{course('room.chip')}</Chip>
    {:else}
      <RecordingChip
        state={controller.view.recorder.state}
        short={phone.current}
        time={phone.current ? '' : recorded}
      />
    {/if}
    {#if !phone.current}
      <Chip>
        {#snippet icon()}<BookCheck size={18} />{/snippet}
        {t('head.log', { lines: controller.view.head.seq })}
      </Chip>
    {/if}
    <span class="clock">{clock(new Date(controller.now))}</span>
  {/snippet}
</WorkHeader>

<style>
  .clock {
    font-size: 1.375rem;
    font-weight: 600;
  }
</style>
