/** A short connection test before joining: round trip and throughput. */
import type { Quality } from '$lib/ui/ConnectionBars.svelte';
import bold from '../../fonts/latin-700.woff2?url';
import medium from '../../fonts/latin-500.woff2?url';
import plain from '../../fonts/vietnamese-500.woff2?url';

interface Probe {
  /** Milliseconds. */
  rtt: number;
  /** Kilobits in a second, downwards. */
  kbps: number;
}

const TRIPS = 4;

async function fetched(path: string, signal: AbortSignal): Promise<number> {
  if (signal.aborted) throw new Error('aborted');
  const response = await fetch(path, { cache: 'no-store', signal: AbortSignal.timeout(15_000) });
  return (await response.arrayBuffer()).byteLength;
}

/**
 * Some 20 KB in all: enough to tell a good connection from a poor one. After `signal` aborts, no
 * further request begins; cancelling one would close its connection.
 */
export async function probe(signal: AbortSignal): Promise<Probe> {
  const now = () => performance.now();
  let rtt = Infinity;
  for (let i = 0; i < TRIPS; i++) {
    const start = now();
    await fetched('/api/installation', signal);
    rtt = Math.min(rtt, now() - start);
  }
  const start = now();
  const sizes = await Promise.all([bold, medium, plain].map((path) => fetched(path, signal)));
  const seconds = Math.max(0.001, (now() - start - rtt) / 1000);
  const bits = 8 * sizes.reduce((sum, size) => sum + size, 0);
  return { rtt, kbps: bits / 1000 / seconds };
}

/** What that connection can carry: pictures need some 500 kbit/s, sound some 60. */
export function rateProbe({ rtt, kbps }: Probe): Exclude<Quality, 'none'> {
  if (kbps < 150 || rtt > 1500) return 'poor';
  if (kbps < 700 || rtt > 400) return 'fair';
  return 'good';
}
