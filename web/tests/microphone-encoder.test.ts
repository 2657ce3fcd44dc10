import { EventEmitter } from 'node:events';
import { ParticipantEvent, Track, type Room } from 'livekit-client';
import { expect, test } from 'vitest';
import { MicrophoneEncoder } from '../src/lib/media/microphone-encoder';

const ANSWER = {
  type: 'answer',
  sdp: [
    'v=0',
    'm=audio 9 UDP/TLS/RTP/SAVPF 111',
    'a=mid:1',
    'a=rtpmap:111 opus/48000/2',
    'a=fmtp:111 minptime=10',
    '',
  ].join('\r\n'),
};
const NARROWEST_STEP = 3;
const sender = { getParameters: () => ({ encodings: [{}] }), setParameters: async () => {} };

/** As in a browser, the state changes only when an answer has been applied. */
class PeerConnection {
  signalingState = 'have-local-offer';
  currentLocalDescription = { type: 'offer', sdp: '' };
  appliedAnswer = '';
  getTransceivers = () => [{ sender, mid: '1' }];
  createOffer = async () => {};
  setLocalDescription = async () => {};

  async setRemoteDescription({ sdp }: { sdp: string }) {
    await new Promise((resolve) => setTimeout(resolve));
    this.appliedAnswer = sdp;
    this.signalingState = 'stable';
  }
}

function publishMicrophone() {
  const pc = new PeerConnection();
  const publisher = { pc, offerLock: { lock: async () => () => {} } };
  const localParticipant = new EventEmitter();
  const room = { localParticipant, engine: { pcManager: { publisher } } };
  const encoder = new MicrophoneEncoder(room as unknown as Room, 0);
  const track = { source: Track.Source.Microphone };
  localParticipant.emit(ParticipantEvent.LocalSenderCreated, sender, track);
  return { pc, encoder };
}

test('a step chosen while an answer is awaited is written into it', async () => {
  const { pc, encoder } = publishMicrophone();
  await encoder.use(NARROWEST_STEP);
  await pc.setRemoteDescription(ANSWER);
  expect(pc.appliedAnswer).toContain('a=ptime:120');
});

test('a step chosen while an answer is being applied follows at the next measurement', async () => {
  const { pc, encoder } = publishMicrophone();
  await Promise.all([pc.setRemoteDescription(ANSWER), encoder.use(NARROWEST_STEP)]);
  await encoder.use(NARROWEST_STEP);
  expect(pc.appliedAnswer).toContain('a=ptime:120');
});
