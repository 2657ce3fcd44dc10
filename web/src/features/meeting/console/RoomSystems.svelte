<!-- Calls, admits and hangs up the room systems that a session may use. -->
<script lang="ts">
  import { del, get, post } from '$lib/api/client';
  import type { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { ignoreSecondTap } from '$lib/ui/double-tap';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/room-systems';

  let { session, action }: { session: string; action: Action } = $props();
  const AGAIN_MS = 2000;
  const IN_USE = ['busy', 'ringing', 'joining', 'connected'];
  const url = $derived(`/api/sessions/${session}/room-systems` as const);
  const listed = resource(() => get(url)).poll(AGAIN_MS);

  const call = (id: string) =>
    action.run(async () => {
      await post(`${url}/${id}/call`);
      await listed.reload();
    }, id);

  const hangUp = (device: string) =>
    action.run(async () => {
      await del(`/api/sessions/${session}/room-devices/${device}`);
      await listed.reload();
    }, device);
</script>

{#each listed.value?.systems ?? [] as { id, name, status, device, muted, has_address } (id)}
  <div class="system" role="presentation" onclickcapture={ignoreSecondTap}>
    <p role="status">
      <b>{name}:</b>
      {t(`status.${status}`)}
      {#if muted && status === 'connected'}{t('muted')}{/if}
    </p>
    {#if !IN_USE.includes(status) && (has_address || !device)}
      <Button small busy={action.running === id} onclick={() => call(id)}>
        {t(has_address && status !== 'waiting' ? 'call' : 'admit')}
        <span class="sr">{name}</span>
      </Button>
    {/if}
    {#if device}
      <Button small kind="quiet" busy={action.running === device} onclick={() => hangUp(device)}>
        {t('hangUp')} <span class="sr">{name}</span>
      </Button>
    {/if}
  </div>
{/each}
<ErrorText text={listed.error} />

<style>
  .system {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    align-self: stretch;
    gap: 4px 12px;
    padding-bottom: 8px;
    border-bottom: 1px solid var(--line);
  }
  p {
    flex: 1 1 10rem;
    overflow-wrap: anywhere;
  }
</style>
