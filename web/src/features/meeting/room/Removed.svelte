<!-- The screen of a device that the session or its call has refused, and the way back in. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Header from '$lib/ui/Header.svelte';
  import { texts } from '$lib/i18n';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { isOver } from '$features/session/sessions';

  const CHECK_MS = 3000;

  let { session, why }: { session: string; why?: string } = $props();
  const s = texts(roomSheets);

  // The call also drops everybody at the close, so only the server's list tells of a removal.
  const listed = resource(() => get('/api/sessions'));
  const row = $derived(listed.value?.sessions.find(({ id }) => id === session));
  const running = $derived(!!row && !isOver(row));
  listed.poll(() => (!listed.value || running) && CHECK_MS);

  let wasRemoved = $state(false);
  $effect(() => {
    if (row?.removed) wasRemoved = true;
  });
</script>

<main class="page">
  <Header />
  {#if listed.value || listed.error}
    <h1 aria-live="polite">
      {#if row?.removed}{s('removedTitle')}
      {:else if row && !running}{s('overTitle')}
      {:else}{s(running && wasRemoved ? 'readmittedTitle' : 'refusedTitle')}{/if}
    </h1>
    {#if row?.removed}
      <p>{why || s('removedWhy')}</p>
      <Button wide href="/">{s('toSession')}</Button>
    {:else if running}
      {#if why && !wasRemoved}<p>{why}</p>{/if}
      <Button kind="primary" wide onclick={() => location.reload()}>{s('comeBack')}</Button>
    {:else if row}
      <Button kind="primary" wide href="/phien/{session}">{s('toSession')}</Button>
    {:else}
      <p>{why || listed.error}</p>
      <Button wide href="/">{s('toHome')}</Button>
    {/if}
  {/if}
</main>
