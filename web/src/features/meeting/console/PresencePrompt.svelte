<!-- Asks the chair whether they are still there. Any answer will do, speaking too: nobody loses
     the chair in the middle of a sentence. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';

  interface Props {
    until: string;
    seats: MediaParticipant[];
    onanswer: () => void;
  }
  let { until, seats, onanswer }: Props = $props();
  const s = texts(roomSheets);
  const speaks = $derived(seats.some((seat) => seat.own && seat.speaking));

  $effect(() => {
    if (speaks) onanswer();
  });
  // A phone that lies on the table is heard.
  $effect(() => void navigator.vibrate?.(800));
</script>

<Dialog title={s('stillHere')} onclose={onanswer}>
  <p>{s('stillHereWhy', { time: clock(until) })}</p>
  {#snippet foot()}
    <Button kind="primary" onclick={onanswer}>{s('stillHereYes')}</Button>
  {/snippet}
</Dialog>
