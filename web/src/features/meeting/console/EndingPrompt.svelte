<!-- Warns that the application is about to end the session. One press answers it, and so does
     speech, but not for ever: a forgotten phone may be hearing a television. -->
<script lang="ts" module>
  const MOST_SPOKEN_ANSWERS = 4;
  const spokenAnswers: Record<string, number> = {}; // by session
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { ending } from '$texts/vi/ending';

  interface Props {
    session: string;
    endsAt: string;
    seats: MediaParticipant[];
    onanswer: () => void;
  }
  let { session, endsAt, seats, onanswer }: Props = $props();
  const t = texts(ending);
  const isSpeaking = $derived(seats.some((seat) => seat.speaking));
  let hasAnswered = false;

  function answerBySpeech() {
    const count = spokenAnswers[session] ?? 0;
    if (hasAnswered || count >= MOST_SPOKEN_ANSWERS) return;
    hasAnswered = true;
    spokenAnswers[session] = count + 1;
    onanswer();
  }

  $effect(() => {
    if (isSpeaking) untrack(answerBySpeech);
  });
  // A phone that lies on the table is heard.
  $effect(() => void navigator.vibrate?.(800));
</script>

<Dialog title={t('title')} onclose={onanswer}>
  <p>{t('why', { time: clock(endsAt) })}</p>
  {#snippet foot()}
    <Button kind="primary" onclick={onanswer}>{t('answer')}</Button>
  {/snippet}
</Dialog>
