/** Reads loss and round trip from WebRTC statistics; nothing here is LiveKit's. */
import type { Sample } from './connection-quality';

/** Bytes of sound between two samples that are more than the pauses of a silent microphone. */
const SPEECH_BYTES = 1000;

type Entry = Record<string, unknown> & { id: string; type: string };

/** Keeps the last counters per stream, so that each call judges only what is new. */
export class StatsMeter {
  #before = new Map<string, number>();

  sample(reports: readonly RTCStatsReport[]): Sample {
    const entries = reports.flatMap((report) => [...report.values()] as Entry[]);
    const ofType = (type: string) => entries.filter((entry) => entry.type === type);
    const audio = (type: string) => ofType(type).filter((entry) => entry.kind === 'audio');
    const received = this.#increase(ofType('inbound-rtp'), 'packetsReceived');
    const lost = this.#increase(ofType('inbound-rtp'), 'packetsLost');
    const sentCount = this.#increase(audio('outbound-rtp'), 'packetsSent');
    const unheardCount = this.#increase(audio('remote-inbound-rtp'), 'packetsLost');
    const trips = pairsInUse(ofType('candidate-pair'))
      .map((pair) => Number(pair.currentRoundTripTime) * 1000)
      .filter(Number.isFinite);
    return {
      loss: received + lost > 0 ? lost / (received + lost) : null,
      rtt: trips.length ? Math.max(...trips) : null,
      speaks: this.#increase(audio('outbound-rtp'), 'bytesSent') > SPEECH_BYTES,
      speechLoss: sentCount > 0 ? unheardCount / sentCount : 0,
    };
  }

  /** By how much a counter has risen in these streams together since the last sample. */
  #increase(streams: Entry[], counter: string): number {
    let sum = 0;
    for (const stream of streams) {
      const key = `${stream.id} ${counter}`;
      const count = Number(stream[counter] ?? 0);
      sum += Math.max(0, count - (this.#before.get(key) ?? count));
      this.#before.set(key, count);
    }
    return sum;
  }
}

/** A browser may use a pair for a round trip or two before its nomination is confirmed. */
function pairsInUse(pairs: Entry[]): Entry[] {
  const nominated = pairs.filter((pair) => pair.nominated);
  return nominated.length ? nominated : pairs.filter((pair) => pair.state === 'succeeded');
}

/** Bytes and answers to connectivity checks that a connection has received. */
export function receivedCount(report?: RTCStatsReport): number {
  let count = 0;
  report?.forEach((entry: RTCIceCandidatePairStats) => {
    if (entry.type !== 'candidate-pair') return;
    count += (entry.bytesReceived ?? 0) + (entry.responsesReceived ?? 0);
  });
  return count;
}
