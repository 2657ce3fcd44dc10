/** The outcome of a device test: the first thing that failed. */
import { post } from '$lib/api/client';
import type { components } from '$lib/api/schema';

export type Outcome = components['schemas']['DeviceTestResult']['outcome'];

/** Rejects if the test could not be run, which says nothing about the device. */
export async function testDevice(
  session: string,
  tracks: MediaStreamTrack[],
  slow: boolean,
  signal: AbortSignal,
): Promise<Outcome> {
  if (!('RTCPeerConnection' in globalThis)) return 'no_webrtc';
  const audio = tracks.filter(({ kind }) => kind === 'audio');
  if (!audio.length) return 'no_mic';
  const { loopback } = await import('./loopback');
  const grant = await post(`/api/sessions/${session}/device-test`);
  if (signal.aborted) throw new Error('aborted');
  const returned = await loopback(grant, slow ? audio : tracks, signal).catch(() => null);
  if (!returned) return 'no_engine';
  if (!returned.sound) return 'no_sound';
  if (slow) return 'slow';
  if (tracks.length === audio.length) return 'no_camera';
  return returned.picture ? 'passed' : 'no_picture';
}
