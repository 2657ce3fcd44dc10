/** Sends the device's sound and picture through the media engine and back, in a private room. */
import { Room, Track } from 'livekit-client';
import type { components } from '$lib/api/schema';

const WAIT_MS = 15_000;
const POLL_MS = 250;
const VIDEO = { maxBitrate: 80_000, maxFramerate: 5 };

/** Resolves to what came back. Rejects if the engine cannot be reached, or `signal` aborts. */
export async function loopback(
  grant: components['schemas']['DeviceTestRoom'],
  outgoing: MediaStreamTrack[],
  signal: AbortSignal,
): Promise<{ sound: boolean; picture: boolean }> {
  const sender = new Room();
  const receiver = new Room();
  // Copies, because leaving a room stops its tracks.
  const tracks = outgoing.map((track) => track.clone());
  const leave = () => {
    for (const track of tracks) track.stop();
    void sender.disconnect();
    void receiver.disconnect();
  };
  signal.addEventListener('abort', leave);
  try {
    await Promise.all([
      sender.connect(grant.url, grant.sender),
      receiver.connect(grant.url, grant.receiver),
    ]);
    await Promise.allSettled(tracks.map((track) => publish(sender, track)));
    const deadline = performance.now() + WAIT_MS;
    while (!signal.aborted) {
      const kinds = await receivedKinds(receiver);
      if (kinds.size === tracks.length || performance.now() > deadline)
        return { sound: kinds.has('audio'), picture: kinds.has('video') };
      await new Promise((resume) => setTimeout(resume, POLL_MS));
    }
    throw new Error('aborted');
  } finally {
    leave();
  }
}

const publish = (room: Room, track: MediaStreamTrack) =>
  room.localParticipant.publishTrack(track, {
    source: track.kind === 'audio' ? Track.Source.Microphone : Track.Source.Camera,
    dtx: false,
    simulcast: false,
    videoEncoding: VIDEO,
  });

/** Sound counts once packets arrive, and a picture once a frame is decoded. Neither is played. */
async function receivedKinds(room: Room): Promise<Set<string>> {
  const kinds = new Set<string>();
  for (const participant of room.remoteParticipants.values())
    for (const { track, kind } of participant.trackPublications.values())
      (await track?.getRTCStatsReport())?.forEach((stats: RTCInboundRtpStreamStats) => {
        const count = kind === Track.Kind.Audio ? stats.packetsReceived : stats.framesDecoded;
        if (stats.type === 'inbound-rtp' && count) kinds.add(kind);
      });
  return kinds;
}
