/** Verifies the log's hash chain, and that history has not changed. */
import type { EventHeader } from '$lib/api/types';
import { statementHash } from '$lib/api/canonical';

/** As far as this device has seen the log. */
export interface Seen {
  seq: number;
  hash: string;
}

/** What an entry, a head or an answer can fail: `at` is the first entry that does not fit. */
export interface Fault {
  intact: false;
  at: number;
  why: 'changed' | 'unlinked' | 'hash' | 'key' | 'signature' | 'answer' | 'witness';
}

type ChainResult = { intact: true; seen: Seen } | Fault;

/** `hash` covers these fields in canonical JSON. */
async function recomputed(session: string, header: EventHeader): Promise<string> {
  const { seq, prev, type, time, actor, payload_hash } = header;
  return statementHash({ session, seq, prev, type, time, actor, payload_hash });
}

/**
 * Follows `headers` from what was seen before. Repeats of entries already passed are allowed, but
 * the entry at `seen.seq` must still have the same hash.
 */
export async function verifyChain(
  session: string,
  seen: Seen | null,
  headers: readonly EventHeader[],
): Promise<ChainResult> {
  let last = seen;
  for (const header of headers) {
    if (last && header.seq < last.seq) continue;
    if (last && header.seq === last.seq) {
      if (header.hash !== last.hash) return { intact: false, at: header.seq, why: 'changed' };
      continue;
    }
    if (last && (header.seq !== last.seq + 1 || header.prev !== last.hash)) {
      return { intact: false, at: header.seq, why: 'unlinked' };
    }
    if ((await recomputed(session, header)) !== header.hash) {
      return { intact: false, at: header.seq, why: 'hash' };
    }
    last = { seq: header.seq, hash: header.hash };
  }
  if (!last) throw new RangeError('a log has at least one line');
  return { intact: true, seen: last };
}
