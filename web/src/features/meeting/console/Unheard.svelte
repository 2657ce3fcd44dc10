<!-- Tells the console that a speaker is or was not heard, and offers to give the floor again. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import { clock } from '$lib/i18n/format';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { lengthOf, t } from '$texts/vi/late-speech';
  import { isOver } from '$features/session/sessions';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { lostVoice } from '../stage/lost-voice.svelte';
  import { lastUnheard, unsentSpeech } from './unheard';

  let { controller, media }: { controller: ConsoleController; media: MediaRoom | null } = $props();
  const view = $derived(controller.view);
  const session = $derived(view.id);
  /** A drop is known some seconds later, and its speech may be sent later still. */
  const lately = $derived(
    view.contributions?.some(
      ({ ended_at }) => !ended_at || controller.now - Date.parse(ended_at) < 20_000,
    ),
  );
  const ended = $derived(isOver(view));
  const late = resource(() => {
    void ended; // the close sets the deadline
    return get(`/api/sessions/${session}/late-speech`);
  });
  const unsent = $derived(late.value && unsentSpeech(late.value, view.me));
  const read = $state<Record<string, number>>({});
  const holderSpeaks = $derived(
    media?.seats.some((seat) => seat.speaking && seat.person === view.floor?.person),
  );
  const KEPT_ONSETS = 20;
  let onsets = $state.raw<number[]>([]);
  $effect(() => {
    if (holderSpeaks) onsets = untrack(() => [...onsets, controller.now].slice(-KEPT_ONSETS));
  });
  const drop = $derived(!ended && late.value && lastUnheard(late.value, view, read, onsets));
  const isArriving = $derived(!!drop && drop.sentMs > 0 && drop.sentMs < drop.ms - 1000);
  late.poll(() => (lately || unsent || isArriving ? 5000 : !!drop && 20_000));
  $effect(() => {
    if (drop && drop.lasts) lostVoice.person = drop.person;
    return () => (lostVoice.person = '');
  });
</script>

{#if unsent && late.value?.deadline_ms}
  {const names = $derived(unsent.people.map((one) => controller.name(one)).join(', '))}
  <PostNotice
    priority="answer"
    title={t('chairUnsent', { names, length: lengthOf(unsent.ms) })}
    text={t('chairUnsentWhy', { time: clock(late.value.deadline_ms) })}
  />
{:else if drop && view.motion?.state !== 'open'}
  {const { person, to, holdsFloor } = $derived(drop)}
  {const name = $derived(controller.name(person))}
  {const row = $derived(controller.person(person))}
  {const sent = $derived(drop.sentMs ? t('chairSent', { length: lengthOf(drop.sentMs) }) : '')}
  {#if drop.lasts}
    <PostNotice
      priority="session"
      title={t('chairNow', { name })}
      text={t(drop.sendable ? 'chairNowWhy' : 'chairNowMuted')}
    />
  {:else}
    {const facts = $derived({
      name,
      count: drop.count,
      length: lengthOf(drop.ms),
      time: clock(drop.from),
    })}
    {const notKept = $derived(drop.sendable ? '' : t('chairNotKept'))}
    {const mayRepeat = $derived(
      !holdsFloor && row?.connected && row.attendance === 'present' && controller.may('give-floor'),
    )}
    {const again = $derived({
      label: t('again'),
      press: () => controller.do('give-floor', { person }),
    })}
    <PostNotice
      priority="answer"
      title={t(drop.count > 1 ? 'chairPastMany' : 'chairPast', facts)}
      text="{sent} {notKept} {!row?.connected
        ? t('chairOffline')
        : holdsFloor
          ? t('chairHolds')
          : ''}"
      actions={[
        ...(mayRepeat ? [again] : []),
        { label: t('read'), press: () => (read[person] = to) },
      ]}
    />
  {/if}
{/if}
