<!-- The screen for somebody who was removed from the room or is not admitted, and the way back in. -->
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

  const listed = resource(() => get('/api/sessions'));
  const current = $derived(
    listed.value?.sessions.find((row) => row.id === session && !isOver(row)),
  );
  const admitted = $derived(!!current && !current.removed);
  listed.poll(() => (!listed.value || !!current) && CHECK_MS);
</script>

<main class="page">
  <Header />
  <h1 aria-live="polite">{s(admitted ? 'readmittedTitle' : 'removedTitle')}</h1>
  {#if admitted}
    <Button kind="primary" wide onclick={() => location.reload()}>{s('comeBack')}</Button>
  {:else}
    <p>{why || s('removedWhy')}</p>
    <Button wide href="/">{s('toSession')}</Button>
  {/if}
</main>
