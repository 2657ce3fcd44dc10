<!-- The screen for somebody who was removed from the room or is not admitted, with the reason. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Header from '$lib/ui/Header.svelte';
  import { texts } from '$lib/i18n';
  import { roomSheets } from '$texts/vi/room-sheets';

  let { why }: { why?: string } = $props();
  const s = texts(roomSheets);
</script>

<main class="page">
  <Header />
  <h1>{s('removedTitle')}</h1>
  <p>{why || s('removedWhy')}</p>
  <Button kind="primary" wide href="/">{s('toSession')}</Button>
</main>
