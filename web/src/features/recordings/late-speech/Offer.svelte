<!-- Speech that the recording lacks: listen, send or discard, and how that went. -->
<script lang="ts">
  import { clock } from '$lib/i18n/format';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { lengthOf, t } from '$texts/vi/late-speech';
  import type { KeptSpeech } from './kept.svelte';
  import { RATE } from './pcm';
  import { spansOf } from './plan';
  import { intersect, merge, SAME_DROP_MS, total } from './spans';
  import { plainWav } from './wav';

  interface Props {
    kept: KeptSpeech;
    listening?: boolean;
    /** The microphone was switched off for listening. */
    muted?: boolean;
  }
  let { kept, listening = $bindable(false), muted = false }: Props = $props();
  let asking = $state(false);
  const first = $derived(kept.offered[0]);
  /** Changes with the next offer, to which no earlier press applies. */
  const start = $derived(first?.start);
  const deadline = $derived(kept.server?.deadline_ms);
  /** Then the cell may well have heard it. */
  const recorderDown = $derived(
    intersect(kept.offered, spansOf(kept.server?.recorder_gaps ?? [])).length > 0,
  );
  const player = new Audio();
  player.onended = () => (listening = false);

  function listen() {
    // A pause separates the spans, and before the first it gives the microphone time to close.
    const parts = kept.offered.flatMap((span) => [new Int16Array(RATE / 2), kept.sound(span)]);
    player.src = URL.createObjectURL(plainWav(parts));
    listening = true;
    player.play().catch(() => {
      if (listening) kept.error = t('cannotPlay');
      listening = false;
    });
  }

  $effect(() => {
    void start;
    listening = asking = false;
  });
  $effect(() => {
    if (!listening) return;
    return () => {
      URL.revokeObjectURL(player.src);
      player.removeAttribute('src');
      player.load();
      listening = false;
    };
  });
</script>

{#if first && asking}
  <PostNotice
    priority="answer"
    title={t('sure')}
    text={t('sureWhy')}
    actions={[
      { label: t('keep'), press: () => (asking = false) },
      { label: t('discardForGood'), press: kept.discard },
    ]}
  />
{:else if first}
  <!-- The notice slot reads these once more after the offer is gone. -->
  {const lost = $derived({ length: lengthOf(total(kept.offered)), time: clock(start ?? 0) })}
  {const until = $derived(deadline ? t('until', { time: clock(deadline) }) : '')}
  {const count = $derived(merge(kept.offered, SAME_DROP_MS).length)}
  {const together = $derived(count > 1 ? t('together', { count }) : '')}
  {const more = $derived(kept.laterMs ? t('more', { length: lengthOf(kept.laterMs) }) : '')}
  {const last = $derived(
    kept.due.length ? t('lastSending') : kept.outcome === 'sent' ? t('lastSent') : '',
  )}
  <PostNotice
    priority="answer"
    title="{last} {t(recorderDown ? 'unrecorded' : 'unheard', lost)} {more} {kept.error}"
    text={muted ? t('listening') : `${together} ${until}`}
    actions={[
      { label: t('send'), press: kept.approve },
      {
        label: t(listening ? 'stop' : 'listen'),
        press: () => (listening ? (listening = false) : listen()),
      },
      { label: t('discard'), press: () => (asking = true) },
    ]}
  />
{:else if kept.due.length}
  {const length = $derived(lengthOf(total(kept.due)))}
  <PostNotice
    priority="offer"
    title={t(kept.waitsForMute ? 'waitsForMute' : 'sending', { length })}
    text={t('sendingWhy')}
  />
{:else if kept.outcome}
  <PostNotice
    priority={kept.outcome === 'sent' ? 'news' : 'answer'}
    title={t(kept.outcome)}
    text={t(`${kept.outcome}Why`)}
    actions={[{ label: t('read'), press: () => (kept.outcome = '') }]}
  />
{/if}
