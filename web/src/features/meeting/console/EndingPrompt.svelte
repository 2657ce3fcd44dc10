<!-- Warns that the application is about to end the session. One press answers it, and so does
     speech, but not for ever: a forgotten phone may be hearing a television. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';

  interface Props {
    endsAt: string | null | undefined;
    seats: MediaParticipant[];
    onanswer: () => void;
  }
  let { endsAt, seats, onanswer }: Props = $props();
  const s = texts(roomSheets);
  const MOST_SPOKEN_ANSWERS = 4;

  let spokenAnswers = 0;
  const warnedEnd = $derived(endsAt);
  const isAnsweredBySpeech = $derived(!!warnedEnd && seats.some((seat) => seat.speaking));
  let answeredEnd: typeof endsAt;

  $effect(() => {
    if (!isAnsweredBySpeech || answeredEnd === warnedEnd) return;
    if (spokenAnswers === MOST_SPOKEN_ANSWERS) return;
    answeredEnd = warnedEnd;
    spokenAnswers += 1;
    untrack(onanswer);
  });
  // A phone that lies on the table is heard.
  $effect(() => {
    if (warnedEnd) navigator.vibrate?.(800);
  });
</script>

{#if warnedEnd}
  <Dialog title={s('ending')} onclose={onanswer}>
    <p>{s('endingWhy', { time: clock(warnedEnd) })}</p>
    {#snippet foot()}
      <Button kind="primary" onclick={onanswer}>{s('endingNo')}</Button>
    {/snippet}
  </Dialog>
{/if}
