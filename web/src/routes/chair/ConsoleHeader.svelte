<!-- Recording, the log's lines, the clock, and who sits here. -->
<script lang="ts">
  import BookCheck from '@lucide/svelte/icons/book-check';
  import Lock from '@lucide/svelte/icons/lock';
  import LogOut from '@lucide/svelte/icons/log-out';
  import { MediaQuery } from 'svelte/reactivity';
  import { clock, day, duration } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import DeskHeader from '$lib/ui/DeskHeader.svelte';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import { t } from '$texts/vi/chair';
  import { secondsSince } from './clock';
  import type { Desk } from './desk.svelte';
  import { t as course } from '$texts/vi/course';

  let { desk, onleave }: { desk: Desk; onleave?: () => void } = $props();
  /** There the log's lines and the session's name stand with the agenda. */
  const phone = new MediaQuery('max-width: 599px');
  const me = $derived(desk.person(desk.view.me));
  const recorded = $derived(
    desk.view.recorder.state === 'recording' && desk.view.recorder.since
      ? duration(secondsSince(desk.view.recorder.since, desk.now))
      : '',
  );
  const role = $derived.by(() => {
    const roles = desk.view.my_roles;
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

<DeskHeader
  title={desk.view.cell_name}
  detail={phone.current ? '' : `${desk.view.title}, ${day(desk.view.starts_at)}`}
  who={me?.name ?? ''}
  {role}
  {onleave}
  end={onleave && leave}
>
  {#snippet chips()}
    {#if desk.view.closed_at}
      <Chip kind="ok">
        {#snippet icon()}<Lock size={18} />{/snippet}
        {t('head.closed', { time: clock(desk.view.closed_at) })}
      </Chip>
    {:else if desk.view.mode === 'in_room'}
      <Chip>{course('room.chip')}</Chip>
    {:else}
      <RecordingChip
        state={desk.view.recorder.state}
        short={phone.current}
        time={phone.current ? '' : recorded}
      />
    {/if}
    {#if !phone.current}
      <Chip>
        {#snippet icon()}<BookCheck size={18} />{/snippet}
        {t('head.log', { lines: desk.view.head.seq })}
      </Chip>
    {/if}
    <span class="clock">{clock(new Date(desk.now))}</span>
  {/snippet}
</DeskHeader>

<style>
  .clock {
    font-size: 1.375rem;
    font-weight: 600;
  }
</style>
