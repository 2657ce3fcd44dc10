/** Dated blocks of mono samples: dating, resampling and cutting. Pure. */
import { overlap, type Span } from './spans';

export const RATE = 16_000;
export const PER_MS = RATE / 1000;
/** Blocks arrive unevenly. Beyond this, sound was skipped or the clock was corrected. */
const JITTER_MS = 120;
/** -50 dBFS: what noise suppression leaves of a room in which nobody speaks. */
const SILENCE = 100;

export type Samples = Int16Array<ArrayBuffer>;

export interface Block extends Span {
  samples: Samples;
}

export const blockAt = (start: number, samples: Samples): Block => ({
  start,
  end: start + samples.length / PER_MS,
  samples,
});

/** Dates samples that were complete at `now`, without a seam if they continue `previous`. */
export function dated(samples: Samples, now: number, previous: Span | null): Block {
  const start = Math.round(now - samples.length / PER_MS);
  const continues = previous && Math.abs(start - previous.end) <= JITTER_MS;
  return blockAt(continues ? previous.end : start, samples);
}

/** Each of the `length` samples is the mean of the input that it covers, times `gain`. */
export function resample(input: ArrayLike<number>, length: number, gain = 1): Samples {
  const step = input.length / length;
  const output = new Int16Array(length);
  for (let index = 0; index < length; index++) {
    const from = index * step;
    const to = Math.min(from + step, input.length);
    let sum = 0;
    for (let at = Math.floor(from); at < to; at++) {
      sum += input[at]! * (Math.min(at + 1, to) - Math.max(at, from));
    }
    output[index] = clip(Math.round((sum / step) * gain));
  }
  return output;
}

export const clip = (sample: number) => Math.max(-32768, Math.min(32767, sample));

function within(block: Block, { start, end }: Span): Samples {
  const from = Math.max(0, start - block.start);
  return block.samples.subarray(from * PER_MS, (end - block.start) * PER_MS);
}

/** Exactly that span, silent where no block covers it. */
export function cut(blocks: Block[], span: Span): Samples {
  const samples = new Int16Array((span.end - span.start) * PER_MS);
  for (const block of blocks.filter((one) => overlap(one, span))) {
    samples.set(within(block, span), Math.max(0, block.start - span.start) * PER_MS);
  }
  return samples;
}

export const audible = (blocks: Block[], span: Span) =>
  blocks.some((one) => overlap(one, span) && within(one, span).some((level) => level > SILENCE));
