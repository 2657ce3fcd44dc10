/** Follows whether a speaker's sound gets through, and sets `MediaRoom.cutOff` and `heard`. */
import type { MediaRoom } from './room.svelte';
import { JUDGED_MS, judgeVoice, readingOf, silenceMs, type Reading } from './voice';

export const CHECK_MS = 500;

/** Call it while a component is being made. `oncheck` runs every CHECK_MS while `speaks`. */
export function watchCutOff(
  media: MediaRoom,
  speaks: () => boolean,
  oncheck: (cutOff: boolean, sinceReportMs: number) => void,
): void {
  const open = $derived(speaks());
  let readings = $state.raw<Reading[]>([]);
  let wasCutOff = $state(false);
  // On a new connection the microphone is published again, which takes seconds on a thin line.
  const isLost = $derived(media.state === 'lost' || (wasCutOff && !media.publisher.microphone));
  const voice = $derived(open && judgeVoice(readings, isLost));

  $effect(() => {
    media.store.set('cutOff', voice === 'cutOff');
    media.heard = voice === 'heard';
    return () => {
      media.store.set('cutOff', false);
      media.heard = false;
    };
  });

  $effect(() => {
    if (!open) return;
    async function check() {
      const reading = readingOf(await media.publisher.microphoneStatistics(), Date.now());
      // The previous one stays however old it is: a page in the background is checked seldom.
      const older = readings.slice(0, -1).filter(({ at }) => reading.at - at <= JUDGED_MS);
      readings = [...older, ...readings.slice(-1), reading];
      wasCutOff = voice === 'cutOff';
      oncheck(wasCutOff, silenceMs(readings));
    }
    const timer = setInterval(() => void check(), CHECK_MS);
    return () => {
      clearInterval(timer);
      readings = [];
      wasCutOff = false;
    };
  });
}
