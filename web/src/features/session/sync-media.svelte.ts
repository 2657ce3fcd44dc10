/** Keeps a live session and its media room informed of each other. */
import { untrack } from 'svelte';
import type { MediaRoom } from '$lib/media/room.svelte';
import { Remembered } from '$lib/state/remembered.svelte';
import { extendLog, resumeLog, toHearing, type HearingLog } from './hearing';
import type { LiveSession } from './protocol/live.svelte';

const SAMPLE_MS = 2000;

/** Call it while a component is being made. */
export function syncMedia(live: LiveSession, current: () => MediaRoom | null) {
  $effect(() => {
    const [media, open] = [current(), live.link === 'open'];
    untrack(() => media?.connection.signalled(open));
  });
  $effect(() => {
    const [media, view] = [current(), live.view];
    if (view) untrack(() => (media?.publisher.obey(view), media?.follow(view)));
  });
  // The connection as media sees it; without media, the socket's own state.
  $effect(() => {
    const media = current();
    const line = media?.state === 'on' && media.quality !== 'none' ? media.quality : 'good';
    const camera = !!media?.publisher.camera;
    // The others' screens call a speaker unheard by it.
    const microphone = !!media?.publisher.microphone && !media.cutOff;
    untrack(() => live.report({ line, microphone, camera }));
  });
  $effect(() => untrack(() => reportHearing(live, current)));
}

/** Notes when no sound arrives, also before the media room's code has. Returns what ends it. */
function reportHearing(live: LiveSession, current: () => MediaRoom | null): () => void {
  const log = new Remembered<HearingLog | null>(`hearing/${live.session}`, null, 'tab');
  log.value = resumeLog(log.value, Date.now());
  const timer = setInterval(async () => {
    const media = current();
    const missed = (await media?.missedSound()) ?? true;
    const now = Date.now();
    // Another window plays the sound, and reports on it.
    if (media?.state === 'elsewhere') log.forget();
    else log.value = extendLog(log.value ?? resumeLog(null, now), now, missed);
    live.hearing = log.value && live.view ? toHearing(log.value, live.now() - now) : undefined;
  }, SAMPLE_MS);
  return () => clearInterval(timer);
}
