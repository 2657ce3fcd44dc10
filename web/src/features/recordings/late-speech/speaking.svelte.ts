/** Keeps the member's sound while they hold the floor, and notices when it does not get through. */
import { untrack } from 'svelte';
import { CHECK_MS, watchCutOff } from '$lib/media/cut-off.svelte';
import type { MediaRoom } from '$lib/media/room.svelte';
import { CUT_OFF_MS } from '$lib/media/voice';
import { Remembered } from '$lib/state/remembered.svelte';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { keep } from './keep';
import type { KeptSpeech } from './kept.svelte';
import { holdsFloor, isRecorded } from './plan';

/** The engine's report, which comes every second, is overdue. */
const SUSPECT_MS = 1400;

/** Call it while a component is being made. */
export function watchSpeaking(live: LiveSession, media: MediaRoom, kept: KeptSpeech) {
  const view = $derived(live.view!);
  const speaks = $derived(
    holdsFloor(view) && !live.outbox.has('leave-floor') && !live.outbox.has('leave'),
  );
  const open = $derived(speaks && media.publisher.mayKeepSpeech);
  const turn = $derived(view.floor?.since);
  const mutes = $derived(view.my_mutes?.microphone ?? 0);
  // Once the chair has muted a speaker, the server refuses the rest of that turn.
  let mutesBefore = $state(0);
  $effect.pre(() => {
    void turn;
    mutesBefore = untrack(() => mutes);
  });
  const keeps = $derived(open && isRecorded(view) && mutes === mutesBefore);

  let keeping = $state(false);
  /** How long the member has spoken in this turn, neither heard nor kept. */
  let notKeptMs = $state(0);
  $effect(() => {
    void turn;
    notKeptMs = 0;
  });
  /** The server's time at which the member last spoke without a connection. */
  const cutOffAt = new Remembered(`cut-off:${live.account}:${live.session}`, 0, 'tab');

  watchCutOff(
    media,
    () => open,
    (cutOff, silence) => {
      if (cutOff) cutOffAt.value = live.now();
      if (cutOff && !keeping) notKeptMs += CHECK_MS;
      if (cutOff || silence >= SUSPECT_MS) kept.alert();
    },
  );
  $effect(() => {
    if (media.cutOff) kept.outcome = ''; // it would seem to be about this drop
  });

  $effect(() => {
    if (!keeps || !('AudioWorkletNode' in globalThis)) return;
    return untrack(() => keep(live, media, kept, (now) => (keeping = now)));
  });

  return {
    /** Samples are arriving, and there is room for them. */
    get keeping() {
      return keeping;
    },
    /** When the member's last turn was ended, if they spoke on without learning of it. */
    get endedUnnoticed(): string | null {
      const own = view.contributions?.filter((one) => one.person === view.me) ?? [];
      const ended = speaks || view.chair === view.me ? null : own[own.length - 1]?.ended_at;
      return ended && Date.parse(ended) < cutOffAt.value - CUT_OFF_MS ? ended : null;
    },
    /** Opening the microphone takes a moment, which does not count. */
    get mustRepeat() {
      return notKeptMs >= SUSPECT_MS;
    },
    dismiss() {
      cutOffAt.forget();
      notKeptMs = 0;
    },
  };
}
