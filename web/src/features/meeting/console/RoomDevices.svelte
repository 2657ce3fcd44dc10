<!-- Pairing and unpairing of a meeting room's devices. -->
<script lang="ts">
  import type { Action } from '$lib/state/action.svelte';
  import { del, get, post } from '$lib/api/client';
  import type { RoomPairing } from '$lib/api/types';
  import { clock } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/chair';
  import RoomSystems from './RoomSystems.svelte';

  /** `action` is the caller's, whose `StepUp` must stand outside of any form. */
  let { session, action }: { session: string; action: Action } = $props();
  const AGAIN_MS = 5000;
  let pairing = $state.raw<RoomPairing | null>(null);
  // The console passes `session` anew with every view; only a change of the URL is to load again.
  const url = $derived(`/api/sessions/${session}/room-devices` as const);
  const paired = resource(() => get(url)).poll(AGAIN_MS);
  const devices = $derived(paired.value?.devices ?? []);

  let before = 0;
  $effect(() => {
    if (devices.length > before) pairing = null; // the code has been used
    before = devices.length;
  });

  const pair = () =>
    action.run(async () => {
      pairing = await post(`/api/sessions/${session}/room-pairing`);
    }, 'pair');

  const end = (id: string) =>
    action.run(async () => {
      await del(`${url}/${id}`);
      await paired.reload();
    }, id);
</script>

<div class="pair">
  <b>{t('waiting.room')}</b>
  {#if self.installation?.gateway}<RoomSystems {session} {action} />{/if}
  {#each devices as device (device.id)}
    <p class="device">
      <span>
        {device.by
          ? t('waiting.room.paired', { time: clock(device.at), name: device.by })
          : t('waiting.room.paired_at', { time: clock(device.at) })}
      </span>
      <Button small kind="quiet" busy={action.running === device.id} onclick={() => end(device.id)}>
        {t('waiting.room.end')}
      </Button>
    </p>
  {/each}
  {#if pairing}
    <p class="code">{pairing.code}</p>
    <p class="meta">{t('waiting.room.until', { time: clock(pairing.expires_at) })}</p>
  {/if}
  <p class="meta">{t('waiting.room.help')}</p>
  <p>
    {t('waiting.room.address')}
    <a href="/phong-hop" target="_blank">{location.host}/phong-hop</a>
  </p>
  <ErrorText text={action.error || paired.error} />
  <Button small kind="quiet" busy={action.running === 'pair'} onclick={pair}>
    {t('waiting.room.make')}
  </Button>
</div>

<style>
  .pair {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 6px;
  }
  .device {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
  a {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .code {
    font-size: 2.375rem;
    font-weight: 700;
    line-height: 1.3;
    letter-spacing: 0.08em;
  }
</style>
