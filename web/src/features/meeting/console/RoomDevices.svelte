<!-- Pairing and unpairing of room devices, and the sites that they belong to. -->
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
  import { t as s } from '$texts/vi/sites';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { siteOfDevice, type Site } from '$features/session/site-of';
  import SiteForm from '../sites/SiteForm.svelte';
  import RoomSystems from './RoomSystems.svelte';

  /** `action` is the caller's, whose `StepUp` must stand outside of any form. */
  let { controller, action }: { controller: ConsoleController; action: Action } = $props();
  const view = $derived(controller.view);
  const session = $derived(view.id);
  const AGAIN_MS = 5000;
  let pairing = $state.raw<RoomPairing | null>(null);
  let editing = $state.raw<{ site: Site | null } | null>(null);
  const url = $derived(`/api/sessions/${session}/room-devices` as const);
  const paired = resource(() => get(url)).poll(AGAIN_MS);
  const devices = $derived(paired.value?.devices ?? []);

  const namedSites = $derived(view.sites?.slice(1) ?? []);
  /** The first device is the meeting room's, and needs no name. A further one is a site's. */
  const asksForSite = $derived(
    controller.may('name-site') &&
      devices.some(({ id }) => siteOfDevice(view, id) === view.sites?.[0]),
  );

  let before = 0;
  $effect(() => {
    if (devices.length > before) pairing = null; // the code has been used
    before = devices.length;
  });

  /** Shows a new code, once `assign` has given its device to a site. */
  const pair = (assign?: (device: string) => Promise<boolean>) =>
    action.run(async () => {
      pairing = null;
      const made = await post(`/api/sessions/${session}/room-pairing`);
      if (!assign || (await assign(made.device))) pairing = made;
    }, 'pair');

  const end = (id: string) =>
    action.run(async () => {
      await del(`${url}/${id}`);
      await paired.reload();
    }, id);
</script>

{#snippet pairMain(label: string)}
  <Button small kind="quiet" busy={action.running === 'pair'} onclick={() => pair()}>
    {label}
  </Button>
{/snippet}

<div class="pair">
  <b>{t('waiting.room')}</b>
  {#if self.installation?.gateway}<RoomSystems {session} {action} />{/if}
  {#each devices as device (device.id)}
    {const site = $derived(siteOfDevice(view, device.id))}
    <p class="device">
      <span>
        {#if site}<b>{site.name}:</b>{/if}
        {device.by
          ? t('waiting.room.paired', { time: clock(device.at), name: device.by })
          : t('waiting.room.paired_at', { time: clock(device.at) })}
      </span>
      <Button small kind="quiet" busy={action.running === device.id} onclick={() => end(device.id)}>
        {t('waiting.room.end')}
      </Button>
    </p>
  {/each}
  {#each namedSites as site (site.id)}
    <p class="device">
      <span>{s('summary', { name: site.name, n: site.people.length })}</span>
      <Button small kind="quiet" onclick={() => (editing = { site })}>
        {s('edit')}<span class="sr"> {site.name}</span>
      </Button>
    </p>
  {/each}
  {#if editing}
    {#key editing}
      <SiteForm
        {controller}
        site={editing.site}
        paired={devices}
        busy={action.running === 'pair'}
        onpair={pair}
        onclose={() => (editing = null)}
      />
    {/key}
    <ErrorText text={action.error} />
  {:else}
    {#if pairing}
      {const site = $derived(siteOfDevice(view, pairing.device))}
      {#if site}<p>{s('code', { name: site.name })}</p>{/if}
      <p class="code">{pairing.code}</p>
      <p class="meta">{t('waiting.room.until', { time: clock(pairing.expires_at) })}</p>
    {/if}
    <p class="meta">{t('waiting.room.help')}</p>
    <p>
      {t('waiting.room.address')}
      <a href="/phong-hop" target="_blank">{location.host}/phong-hop</a>
    </p>
    <ErrorText text={action.error || paired.error} />
    <p class="device">
      {#if !asksForSite}{@render pairMain(t('waiting.room.make'))}{/if}
      {#if controller.may('name-site')}
        <Button small kind="quiet" onclick={() => (editing = { site: null })}>{s('add')}</Button>
      {/if}
      {#if asksForSite}{@render pairMain(s('device.main'))}{/if}
    </p>
  {/if}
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
