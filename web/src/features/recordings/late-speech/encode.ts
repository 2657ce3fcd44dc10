/** Compresses samples for upload: to Opus where the browser can, and to ADPCM elsewhere. */
import { oggOpus, PACKET_MS } from './ogg';
import { PER_MS, RATE, type Samples } from './pcm';
import { adpcmWav } from './wav';

const BITRATE = 14_000;
const MONO = { sampleRate: RATE, numberOfChannels: 1 };

async function opus(samples: Samples): Promise<Blob> {
  // Silence after the end pushes the last samples through the encoder's look-ahead.
  const data = new Float32Array(samples.length + 2 * PACKET_MS * PER_MS);
  samples.forEach((sample, at) => (data[at] = sample / 32768));
  const packets: number[][] = [];
  const encoder = new AudioEncoder({
    output(chunk) {
      const packet = new Uint8Array(chunk.byteLength);
      chunk.copyTo(packet);
      packets.push([...packet]);
    },
    error() {}, // flush() rejects too
  });
  const frames = { frameDuration: 1000 * PACKET_MS };
  encoder.configure({ ...MONO, codec: 'opus', bitrate: BITRATE, opus: frames });
  const numberOfFrames = data.length;
  const sound = new AudioData({ ...MONO, format: 'f32', timestamp: 0, numberOfFrames, data });
  encoder.encode(sound);
  sound.close();
  await encoder.flush();
  encoder.close();
  return oggOpus(packets, samples.length / PER_MS);
}

export const encode = (samples: Samples) => opus(samples).catch(() => adpcmWav(samples));
