/** Writes WAV files: plain for listening, IMA ADPCM for browsers that cannot encode Opus. Pure. */
import { ascii, u16, u32 } from './bytes';
import { clip, RATE, resample, type Samples } from './pcm';

const ADPCM_RATE = 8000;
const BLOCK_BYTES = 256;
/** One in the block's header of four bytes, then two in each byte. */
const BLOCK_SAMPLES = 505;
const STEPS = [
  7, 8, 9, 10, 11, 12, 13, 14, 16, 17, 19, 21, 23, 25, 28, 31, 34, 37, 41, 45, 50, 55, 60, 66, 73,
  80, 88, 97, 107, 118, 130, 143, 157, 173, 190, 209, 230, 253, 279, 307, 337, 371, 408, 449, 494,
  544, 598, 658, 724, 796, 876, 963, 1060, 1166, 1282, 1411, 1552, 1707, 1878, 2066, 2272, 2499,
  2749, 3024, 3327, 3660, 4026, 4428, 4871, 5358, 5894, 6484, 7132, 7845, 8630, 9493, 10442, 11487,
  12635, 13899, 15289, 16818, 18500, 20350, 22385, 24623, 27086, 29794, 32767,
];
const STEP_CHANGES = [-1, -1, -1, -1, 2, 4, 6, 8];

function wav(fields: number[][], data: Blob): Blob {
  const format = fields.flat();
  const head = [
    ascii('WAVEfmt '),
    u32(format.length),
    format,
    ascii('data'),
    u32(data.size),
  ].flat();
  const riff = [...ascii('RIFF'), ...u32(head.length + data.size), ...head];
  return new Blob([new Uint8Array(riff), data], { type: 'audio/wav' });
}

export const plainWav = (parts: Samples[]) =>
  wav([u16(1), u16(1), u32(RATE), u32(2 * RATE), u16(2), u16(16)], new Blob(parts));

/** 32 kbit/s. The last block is padded with silence. */
export function adpcmWav(wideband: Samples): Blob {
  const samples = resample(wideband, (wideband.length * ADPCM_RATE) / RATE);
  const data: number[] = [];
  let [predicted, index] = [0, 0];

  function nibble(sample = 0): number {
    const step = STEPS[index]!;
    const falls = sample < predicted;
    const size = Math.min(7, Math.floor((4 * Math.abs(sample - predicted)) / step));
    const change = ((2 * size + 1) * step) >> 3;
    predicted = clip(predicted + (falls ? -change : change));
    index = Math.max(0, Math.min(STEPS.length - 1, index + STEP_CHANGES[size]!));
    return falls ? size | 8 : size;
  }

  for (let first = 0; first < samples.length; first += BLOCK_SAMPLES) {
    predicted = samples[first]!;
    data.push(...u16(predicted), index, 0);
    for (let at = first + 1; at < first + BLOCK_SAMPLES; at += 2) {
      data.push(nibble(samples[at]) | (nibble(samples[at + 1]) << 4));
    }
  }
  const perSecond = (ADPCM_RATE * BLOCK_BYTES) / BLOCK_SAMPLES;
  const format = [u16(0x11), u16(1), u32(ADPCM_RATE), u32(perSecond), u16(BLOCK_BYTES), u16(4)];
  return wav([...format, u16(2), u16(BLOCK_SAMPLES)], new Blob([new Uint8Array(data)]));
}
