/** Screen sharing. */
import { Track, type LocalParticipant } from 'livekit-client';
import { SCREEN } from './capture';

/** Asks for a window or screen, as the browser lets one choose it, and publishes it. */
export async function shareScreen(me: LocalParticipant) {
  const { width, height, frameRate } = SCREEN.resolution;
  const stream = await navigator.mediaDevices.getDisplayMedia({
    audio: false,
    video: { width: { max: width }, height: { max: height }, frameRate },
  });
  const [picture] = stream.getVideoTracks();
  if (!picture) return;
  // A page at which nothing moves gives no new pictures, and browsers call that muted. The library
  // would switch it off for the others; it must not hear of it, so this comes before its own.
  picture.addEventListener('mute', (event) => event.stopImmediatePropagation());
  await me.publishTrack(picture, { source: Track.Source.ScreenShare });
}
