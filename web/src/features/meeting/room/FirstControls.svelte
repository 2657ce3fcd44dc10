<!-- Microphone and hand, until the code of the stage has arrived with the whole row. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { SessionView } from '$lib/api/types';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { sheets } from '$lib/ui/sheets.svelte';
  import { room } from '$texts/vi/room';

  interface Props {
    view: SessionView;
    /** Until it has arrived, nothing is sent. */
    media: MediaRoom | null;
    ongive: (command: string) => void;
  }
  let { view, media, ongive }: Props = $props();
  /** The stage usually comes sooner, and the row should not flicker. */
  const DELAY_MS = 500;
  const raised = $derived(view.queue.includes(view.me ?? ''));

  onMount(() => {
    const timer = setTimeout(() => (sheets.controls = row), DELAY_MS);
    return () => {
      clearTimeout(timer);
      sheets.controls = undefined;
    };
  });
</script>

{#snippet row(inSheet: boolean)}
  {#if inSheet || !sheets.open.length}
    <div class="on-stage">
      {#if media}
        {const on = $derived(media.publisher.wanted.microphone)}
        <Button small wide onclick={() => media?.publisher.press('microphone', !on)}>
          {on ? room.mute : room.unmute}
        </Button>
      {/if}
      {#if raised || (view.may.includes('ask-floor') && view.floor?.person !== view.me)}
        <Button small wide onclick={() => ongive(raised ? 'withdraw-floor' : 'ask-floor')}>
          {raised ? room.withdraw : room.speak}
        </Button>
      {/if}
    </div>
  {/if}
{/snippet}

<style>
  div {
    display: flex;
    gap: 8px;
    padding: 8px;
  }
</style>
