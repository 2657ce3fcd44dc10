/** Writes mono Opus packets as an Ogg file (RFC 3533, RFC 7845). Pure. */
import { ascii, u16, u32 } from './bytes';
import { RATE } from './pcm';

export const PACKET_MS = 20;
/** Ogg Opus counts at 48 kHz, whatever was encoded. */
const GRANULES_PER_MS = 48;
/** The look-ahead of libopus. */
const PRE_SKIP = 312;
const PACKETS_PER_PAGE = 40;
const [FIRST_PAGE, LAST_PAGE] = [2, 4];
const CHECKSUM_AT = 22;

function checksum(bytes: number[]): number {
  let sum = 0;
  for (const byte of bytes) {
    sum ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) sum = sum < 0 ? (sum << 1) ^ 0x04c11db7 : sum << 1;
  }
  return sum;
}

function page(number: number, flags: number, granule: number, packets: number[][]) {
  const lacing = packets.flatMap(({ length }) => [
    ...Array<number>(Math.floor(length / 255)).fill(255),
    length % 255,
  ]);
  const head = [ascii('OggS'), 0, flags, u32(granule), u32(0), u32(1), u32(number), u32(0)];
  const bytes = [...head, lacing.length, lacing, ...packets].flat();
  bytes.splice(CHECKSUM_AT, 4, ...u32(checksum(bytes)));
  return new Uint8Array(bytes);
}

/** Decodes to exactly `ms`. The packets must cover that and the look-ahead. */
export function oggOpus(packets: number[][], ms: number): Blob {
  const head = [ascii('OpusHead'), 1, 1, u16(PRE_SKIP), u32(RATE), u16(0), 0].flat();
  const tags = [ascii('OpusTags'), u32(0), u32(0)].flat();
  const pages = [page(0, FIRST_PAGE, 0, [head]), page(1, 0, 0, [tags])];
  const end = PRE_SKIP + ms * GRANULES_PER_MS;
  const count = Math.ceil(end / GRANULES_PER_MS / PACKET_MS);
  for (let from = 0; from < count; from += PACKETS_PER_PAGE) {
    const to = Math.min(count, from + PACKETS_PER_PAGE);
    const granule = Math.min(end, to * PACKET_MS * GRANULES_PER_MS);
    pages.push(page(pages.length, to === count ? LAST_PAGE : 0, granule, packets.slice(from, to)));
  }
  return new Blob(pages, { type: 'audio/ogg' });
}
