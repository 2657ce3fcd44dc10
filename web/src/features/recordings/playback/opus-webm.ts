/** Reads the Opus packets of a WebM file, and writes packets as WebM again. Pure. */

type Bytes = Uint8Array<ArrayBuffer>;

const ID = {
  ebml: 0x1a45dfa3,
  docType: 0x4282,
  segment: 0x18538067,
  info: 0x1549a966,
  timestampScale: 0x2ad7b1,
  duration: 0x4489,
  tracks: 0x1654ae6b,
  trackEntry: 0xae,
  trackNumber: 0xd7,
  trackUid: 0x73c5,
  trackType: 0x83,
  codecId: 0x86,
  codecPrivate: 0x63a2,
  seekPreRoll: 0x56bb,
  audio: 0xe1,
  samplingFrequency: 0xb5,
  channels: 0x9f,
  cluster: 0x1f43b675,
  timestamp: 0xe7,
  blockGroup: 0xa0,
  block: 0xa1,
  simpleBlock: 0xa3,
};
const CONTAINERS = [ID.segment, ID.cluster, ID.blockGroup];
const UNKNOWN_SIZE = [0x01, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff];
const PACKETS_PER_CLUSTER = 50;
/** Far longer than any segment: a damaged timestamp must not produce hours of silence. */
const MAX_FILE_MS = 600_000;

/** The duration of one frame, from a packet's first byte (RFC 6716 §3.1). */
function frameMs(toc: number): number {
  const config = toc >> 3;
  if (config < 12) return Math.max(10, 20 * (config % 4));
  return config < 16 ? 10 << (config % 2) : 2.5 * 2 ** (config % 4);
}

function frameCount([toc = 0, count = 0]: Bytes): number {
  return [1, 2, 2][toc & 3] ?? count & 0x3f;
}

const packetMs = (packet: Bytes) => frameMs(packet[0] ?? 0) * frameCount(packet);
const emptyPacket = (toc: number, frames: number) => Uint8Array.of(toc | 3, frames);

export const durationMs = (packets: Bytes[]) =>
  packets.reduce((sum, packet) => sum + packetMs(packet), 0);

/** Yields each block's packet and its time. The recorder writes one track, in milliseconds. */
function* blocks(file: ArrayBuffer): Generator<{ ms: number; packet: Bytes }> {
  const view = new DataView(file);
  let at = 0;
  let clusterMs = 0;
  const width = () => Math.clz32(view.getUint8(at)) - 23;
  const integer = (length: number, firstMask = 0xff) => {
    let value = 0;
    for (let i = 0; i < length; i++)
      value = value * 256 + (view.getUint8(at++) & (i ? 0xff : firstMask));
    return value;
  };
  while (at < file.byteLength) {
    const id = integer(width());
    const size = integer(width(), 0xff >> width());
    if (CONTAINERS.includes(id)) continue;
    const end = at + size;
    if (id === ID.timestamp) clusterMs = integer(size);
    else if (id === ID.simpleBlock || id === ID.block)
      yield {
        ms: clusterMs + view.getInt16(at + 1),
        packet: new Uint8Array(file, at + 4, size - 4),
      };
    at = end;
  }
}

/**
 * Returns packets that play back to back. Pauses are filled, and the one-byte packets of older
 * recordings, which Safari drops, get a second byte. Throws RangeError if the file is unreadable.
 */
export function readPackets(file: ArrayBuffer): Bytes[] {
  const packets: Bytes[] = [];
  let endMs = 0;
  for (const { ms, packet } of blocks(file)) {
    const [toc] = packet;
    if (toc === undefined || ms > MAX_FILE_MS) throw new RangeError('Invalid audio block');
    for (; endMs + frameMs(toc) <= ms; endMs += frameMs(toc)) packets.push(emptyPacket(toc, 1));
    packets.push(packet.length > 1 ? packet : emptyPacket(toc, frameCount(packet)));
    endMs += packetMs(packet);
  }
  if (!endMs) throw new RangeError('No audio in the file');
  return packets;
}

function concat(parts: ArrayLike<number>[]): Bytes {
  const joined = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

const uint = (value: number): number[] =>
  value < 256 ? [value] : [...uint(value >>> 8), value & 0xff];
const text = (value: string) => new TextEncoder().encode(value);

function float(value: number): Bytes {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value);
  return bytes;
}

function element(id: number, ...content: ArrayLike<number>[]): Bytes {
  const size = content.reduce((sum, part) => sum + part.length, 0);
  return concat([uint(id), uint(size | (size < 0x7f ? 0x80 : 0x10000000)), ...content]);
}

const ebmlHeader = () => element(ID.ebml, element(ID.docType, text('webm')));
const info = (...more: Bytes[]) =>
  element(ID.info, element(ID.timestampScale, uint(1_000_000)), ...more);

/** Always stereo, because that decoder takes mono packets too, and a track may have both. */
function tracks(): Bytes {
  // Version 1, two channels, no pre-skip, 48 kHz, no gain, default mapping (RFC 7845 §5.1).
  const opusHead = [1, 2, 0, 0, 0x80, 0xbb, 0, 0, 0, 0, 0];
  const entry = element(
    ID.trackEntry,
    element(ID.trackNumber, [1]),
    element(ID.trackUid, [1]),
    element(ID.trackType, [2]),
    element(ID.codecId, text('A_OPUS')),
    element(ID.codecPrivate, text('OpusHead'), opusHead),
    element(ID.seekPreRoll, uint(80_000_000)),
    element(ID.audio, element(ID.samplingFrequency, float(48_000)), element(ID.channels, [2])),
  );
  return element(ID.tracks, entry);
}

/** The initialisation segment of a media source, which `writeClusters` continues. */
export const writeStreamHeader = () =>
  concat([ebmlHeader(), uint(ID.segment), UNKNOWN_SIZE, info(), tracks()]);

export function writeClusters(packets: Bytes[], startMs: number): Bytes {
  const clusters: Bytes[] = [];
  let ms = startMs;
  for (let first = 0; first < packets.length; first += PACKETS_PER_CLUSTER) {
    const clusterMs = Math.round(ms);
    const content = [element(ID.timestamp, uint(clusterMs))];
    for (const packet of packets.slice(first, first + PACKETS_PER_CLUSTER)) {
      const offset = Math.round(ms) - clusterMs;
      // Track 1, the time within the cluster, and the keyframe flag.
      content.push(element(ID.simpleBlock, [0x81, offset >> 8, offset & 0xff, 0x80], packet));
      ms += packetMs(packet);
    }
    clusters.push(element(ID.cluster, ...content));
  }
  return concat(clusters);
}

export function writeFile(packets: Bytes[]): Bytes {
  const duration = element(ID.duration, float(durationMs(packets)));
  const segment = element(ID.segment, info(duration), tracks(), writeClusters(packets, 0));
  return concat([ebmlHeader(), segment]);
}
