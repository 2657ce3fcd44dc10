<!-- Offers the transcript of what was said while the connection was down, if anything was. It
     shows itself only if something was. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { Resource } from '$lib/state/resource.svelte';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { captions } from '$texts/vi/captions';
  import ReadBack from './ReadBack.svelte';

  interface Props {
    session: string;
    /** The connection to the session. */
    open: boolean;
    /** By the server's clock. */
    now: () => number;
    above?: Snippet;
  }
  /** The last sentences are still being written down when the connection is back. */
  const ASKED_AFTER = [1, 5, 10, 15, 20, 30, 45, 60, 90, 150, 300, 600];
  /** A connection may be dead so long before the page knows, and sound comes back after it. */
  const [UNNOTICED_MS, SOUND_MS] = [20_000, 3000];
  const MOST_DROPS = 20;
  let { session, open, now, above }: Props = $props();
  const t = texts(captions);
  let query = '';
  /** A failure is retried at the next of `ASKED_AFTER`; the room's banner tells of the connection. */
  const missed = new Resource(() => get(`/api/sessions/${session}/missed?${query}`));
  const lines = $derived(missed.value?.lines ?? []);
  let read = $state.raw<number[]>([]);
  let reading = $state(false);
  const unread = $derived(lines.filter((line) => !read.includes(line.id)));
  const drops: string[] = [];
  let lost = 0;

  $effect(() => {
    const at = Math.round(untrack(() => now()));
    if (!open) return void (lost ||= at);
    if (lost) drops.push(`down=${lost - UNNOTICED_MS}-${at + SOUND_MS}`);
    lost = 0;
    query = drops.slice(-MOST_DROPS).join('&');
    const timers: number[] = [];
    const stop = () => timers.forEach(clearTimeout);
    const ask = async () => {
      await missed.reload();
      if (!missed.error && !missed.value?.dropped) stop();
    };
    timers.push(...ASKED_AFTER.map((seconds) => window.setTimeout(ask, 1000 * seconds)));
    return stop;
  });

  function close() {
    read = lines.map((line) => line.id);
    reading = false;
  }
</script>

{#if unread.length}
  <PostNotice
    priority="offer"
    title={t('missedTitle')}
    actions={[
      { label: t('missed'), press: () => (reading = true) },
      { label: t('close'), press: close },
    ]}
  />
{/if}
{#if reading}<ReadBack label={t('missedTitle')} lines={unread} {above} onclose={close} />{/if}
