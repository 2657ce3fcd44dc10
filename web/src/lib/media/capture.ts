/** Capture constraints and simulcast layers for camera, microphone and screen. */
import {
  DefaultReconnectPolicy,
  VideoPreset,
  type LocalTrack,
  type RoomOptions,
} from 'livekit-client';
import { devices } from './devices.svelte';

// How soon the library tries to take a lost connection up again; ours wait for it at the port.
const RESUME_MS = [50, 150, 400, 1200, 2700, 4800, 7000];

// Three layers of VP8: enough for a face, and the smallest still shows who it is. Browsers send no
// more than two of a picture below 960×540, so the camera is asked for that, and `limitCameraLayers` sends less.
const CAMERA = new VideoPreset(960, 540, 450_000, 24);
const LARGEST = 360;
const LAYERS = [new VideoPreset(160, 90, 60_000, 12), new VideoPreset(320, 180, 160_000, 20)];
// For machines that carry many browsers at once.
const SMALL = new VideoPreset(320, 180, 120_000, 10);
const SMALL_LAYERS = [new VideoPreset(160, 90, 40_000, 10)];
export const SCREEN = new VideoPreset(1280, 720, 800_000, 8);
// At the same cost: the browser makes the picture smaller while much moves.
export const CLIP = new VideoPreset(1280, 720, 800_000, 24);

export function smallCapture(): boolean {
  if (new URLSearchParams(location.search).get('capture') === 'small') return true;
  try {
    return localStorage.getItem('capture') === 'small';
  } catch {
    return false;
  }
}

export function roomOptions(small: boolean): RoomOptions {
  const camera = small ? SMALL : CAMERA;
  return {
    adaptiveStream: true,
    // A full server asks for fewer layers, so that it loses no sound and no recording.
    dynacast: true,
    reconnectPolicy: new DefaultReconnectPolicy(RESUME_MS),
    videoCaptureDefaults: { resolution: camera.resolution, ...devices.camera() },
    audioOutput: { deviceId: devices.chosen('audiooutput') },
    audioCaptureDefaults: {
      ...devices.constraint('audioinput'),
      channelCount: 1,
      echoCancellation: true,
      noiseSuppression: true,
      autoGainControl: true,
    },
    publishDefaults: {
      simulcast: true,
      videoCodec: 'vp8',
      backupCodec: false,
      videoEncoding: camera.encoding,
      videoSimulcastLayers: small ? SMALL_LAYERS : LAYERS,
      screenShareEncoding: SCREEN.encoding,
      screenShareSimulcastLayers: [],
      // These are for a wide line. `MicrophoneEncoder` lowers them for the microphone.
      red: !small,
      dtx: true,
      audioPreset: { maxBitrate: 24_000, priority: 'high' },
    },
  };
}

/** What livekit-client keeps to itself of a camera. */
interface Inside {
  senderLock: { lock(): Promise<() => void> };
  /** In Firefox it sets a layer that was paused back to this copy. */
  encodings?: RTCRtpEncodingParameters[];
}

/**
 * Each layer is sent in its size, the largest at 640×360, whatever the camera gives. After a change
 * of camera the library sets the largest to the camera's own size, and leaves out paused layers.
 */
export async function limitCameraLayers(camera: LocalTrack) {
  const inside = camera as unknown as Inside;
  await new Promise((go) => setTimeout(go)); // so that the library has its turn first
  const unlock = await inside.senderLock.lock();
  try {
    const { width = 0, height = 0 } = camera.mediaStreamTrack.getSettings();
    const parameters = camera.sender?.getParameters();
    if (!parameters) return;
    for (const layers of [parameters.encodings, inside.encodings ?? []]) {
      layers.forEach((layer, index) => {
        const size = index === layers.length - 1 ? LARGEST : LAYERS[index]!.height;
        layer.scaleResolutionDownBy = Math.max(1, Math.min(width, height) / size);
      });
    }
    await camera.sender?.setParameters(parameters);
  } finally {
    unlock();
  }
}
