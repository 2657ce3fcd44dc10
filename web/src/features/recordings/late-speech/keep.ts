/** Dates the microphone's sound and hands it to the store, through every change of media room. */
import type { MediaRoom } from '$lib/media/room.svelte';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { Capture } from './capture';
import type { KeptSpeech } from './kept.svelte';
import { blockAt, cut, dated, type Block, type Samples } from './pcm';
import { total } from './spans';

const FOLLOW_MS = 200;
/** Without samples for this long, the page no longer says that it keeps any. */
const STARVED_MS = 3000;
/** Of sound in one write; a crash loses at most this. */
const WRITE_MS = 1000;

/** Until the returned function is called. `tell` learns whether sound is really being kept. */
export function keep(
  live: LiveSession,
  media: MediaRoom,
  kept: KeptSpeech,
  tell: (on: boolean) => void,
) {
  const unwritten: Block[] = [];
  let last: Block | null = null;
  // Counted in checks: after the page has stalled, its samples are still waiting.
  let waited = 0;
  let source: MediaStreamTrack | 'own' | null = null;

  function write() {
    const [first] = unwritten;
    if (!first || !last) return;
    kept.add(blockAt(first.start, cut(unwritten.splice(0), { start: first.start, end: last.end })));
  }

  function take(samples: Samples, at: number) {
    waited = 0;
    const block = dated(samples, at + (kept.clock.offset ?? live.now() - Date.now()), last);
    if (block.start !== last?.end) write();
    unwritten.push((last = block));
    if (total(unwritten) >= WRITE_MS) write();
    tell(!kept.full);
  }

  const capture = new Capture(take);

  function follow() {
    capture.resume();
    if (++waited * FOLLOW_MS > STARVED_MS) {
      tell(false);
      waited = 0;
      capture.renew();
      if (capture.ended) source = null;
    }
    const track = media.publisher.microphoneTrack;
    if (track && track !== source) {
      source = track;
      // The library ends its track with a lost room; a clone lives on.
      void capture.read(track.clone());
    } else if (!source && media.state === 'lost') {
      source = 'own';
      media.publisher.openMicrophone().then(
        (stream) => capture.read(stream.getAudioTracks()[0]!),
        () => {}, // the room says why when it asks for the microphone itself
      );
    }
  }

  follow();
  const timer = setInterval(follow, FOLLOW_MS);
  addEventListener('pagehide', write);
  return () => {
    clearInterval(timer);
    removeEventListener('pagehide', write);
    capture.close();
    write();
    tell(false);
    kept.alert();
  };
}
