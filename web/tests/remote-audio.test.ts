// @vitest-environment happy-dom
import { RemoteAudioTrack } from 'livekit-client';
import { expect, test, vi } from 'vitest';
import { RemoteAudio } from '../src/lib/media/remote-audio';

vi.mock('../src/lib/browser/webkit', () => ({ isWebKit: () => false }));

// The DOM of the tests lacks this method.
Object.assign(MediaStream.prototype, { getTracks: () => [] });

function remoteTrack(sid: string): RemoteAudioTrack {
  const media = Object.assign(new EventTarget(), { id: sid, kind: 'audio', enabled: true });
  return new RemoteAudioTrack(media as MediaStreamTrack, sid, undefined as never);
}

test('a new track does not inherit the silenced element of a raised voice that has left', () => {
  const sounds = new RemoteAudio(
    () => {},
    () => false,
  );
  const voice = remoteTrack('voice');
  sounds.add(voice);
  voice.attachedElements[0]!.volume = 0;
  sounds.remove(voice);
  const clip = remoteTrack('clip');
  sounds.add(clip);
  expect(clip.attachedElements.map(({ volume }) => volume)).toEqual([1]);
});
