/** One participant of the media room, as screens need it. */
import { Track, type LocalVideoTrack, type Participant } from 'livekit-client';
import { isRoomDevice, personOf } from './identity';

export interface MediaParticipant {
  identity: string;
  /** Null for the meeting room's own device. */
  person: string | null;
  room: boolean;
  name: string;
  camera: Track | null;
  screen: Track | null;
  /** Of those two, what the server sends no more of for now: the connection or the machine is full. */
  paused: Track[];
  /** Shares a screen, whether or not this device receives it. */
  shares?: boolean;
  microphone: boolean;
  speaking: boolean;
  own: boolean;
}

export function toMediaParticipant(one: Participant, own: boolean): MediaParticipant {
  const shown = (source: Track.Source): Track | null => {
    const publication = one.getTrackPublication(source);
    if (!publication?.isSubscribed || publication.isMuted) return null;
    return publication.track as LocalVideoTrack;
  };
  const [camera, screen] = [shown(Track.Source.Camera), shown(Track.Source.ScreenShare)];
  return {
    identity: one.identity,
    person: personOf(one.identity),
    room: isRoomDevice(one.identity),
    name: one.name ?? '',
    camera,
    screen,
    paused: [camera, screen].filter(
      (track): track is Track => track?.streamState === Track.StreamState.Paused,
    ),
    shares: one.isScreenShareEnabled,
    microphone: one.isMicrophoneEnabled,
    speaking: one.isSpeaking,
    own,
  };
}
