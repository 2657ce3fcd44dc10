<!-- Warns that the meeting room cannot hear or be heard, since its members stay counted. -->
<script lang="ts">
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { get } from '$lib/api/client';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/room-systems';
  import RoomSystems from './RoomSystems.svelte';

  let { session }: { session: string } = $props();
  const AGAIN_MS = 3000;
  const action = new Action({ stepUp: true });
  const url = $derived(`/api/sessions/${session}/room-systems` as const);
  const listed = resource(() => get(url)).poll(AGAIN_MS);
  let open = $state(false);
</script>

{#each listed.value?.systems ?? [] as { id, name, status, device, muted } (id)}
  {#if device && status !== 'connected'}
    <PostNotice
      priority="session"
      title={t('cutOff', { name })}
      text={t('cutOffEffect')}
      actions={[{ label: t('reconnect'), press: () => (open = true) }]}
    />
  {:else if muted}
    <PostNotice priority="info" title="{name}: {t('muted')}" />
  {/if}
{/each}
{#if open}
  <Dialog title={t('title')} onclose={() => (open = false)}>
    <RoomSystems {session} {action} />
    <ErrorText text={action.error} />
    {#snippet foot()}<Button onclick={() => (open = false)}>{t('done')}</Button>{/snippet}
  </Dialog>
{/if}
<StepUp {action} />
