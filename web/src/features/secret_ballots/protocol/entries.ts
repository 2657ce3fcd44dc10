/** Whole log entries about a box, checked against the headers that this device has verified. */
import { connectionError, get } from '$lib/api/client';
import type { components } from '$lib/api/schema';
import type { EventHeader } from '$lib/api/types';
import { sha256, type Json } from '$lib/api/canonical';
import { verifyChain } from '$features/session/protocol/chain';
import type { LiveSession } from '$features/session/protocol/live.svelte';
import { requireIntactLog } from '$features/session/protocol/signed-commands';
import { verifier } from '$features/session/protocol/verifier';
import type { Slip } from './slip';
import { insist } from './trust';

/** What is needed of the live session. */
export type Live = Pick<LiveSession, 'session' | 'account' | 'view' | 'seen' | 'log' | 'broken'>;
export type WholeEntry = components['schemas']['WholeEntry'];

interface OfBox {
  motion: string;
  box: string;
}

/** The fields that are read here; docs/specifications/log-format.md has them all. */
interface Fields {
  'device-certified': { person: string; key_id: string; spki: string };
  'device-key-revoked': { key_id: string };
  'box-requested': OfBox & { attempt: number; format: string; slip: Slip; board: string[] };
  'box-keyed': OfBox & {
    election: string;
    trustees: string;
    signatures: Record<'trustee' | 'device' | 'signature', string>[];
  };
  'vote-opened': OfBox & { base: string[]; if_voting: string[]; needed: number };
  'vote-voided': { motion: string };
  'box-ballot': {
    motion: string;
    ballot: Record<'purpose' | 'installation' | 'session' | 'motion' | 'motion_hash', string> &
      Record<'member' | 'device' | 'choice', string> &
      Record<'counter' | 'seen_seq', number> & { seen_head: string };
    signature: string;
    credential: string;
  };
  'box-closed': OfBox & { counted: [person: string, ballot: string][] };
}

export type Entry<Type extends keyof Fields> = Fields[Type] & { seq: number };

export class Entries {
  constructor(
    private readonly headers: ReadonlyMap<number, EventHeader>,
    private readonly fields: ReadonlyMap<number, object>,
  ) {}

  /** Those that the server sent, in the log's order. */
  some<Type extends keyof Fields>(type: Type): Entry<Type>[] {
    return [...this.fields]
      .filter(([seq]) => this.headers.get(seq)?.type === type)
      .sort(([one], [other]) => one - other)
      .map(([seq, fields]) => ({ ...(fields as Fields[Type]), seq }));
  }

  /** Refuses if the headers show one, up to entry `until`, that the server left out. */
  all<Type extends keyof Fields>(type: Type, until: number): Entry<Type>[] {
    for (const { seq, type: its } of this.headers.values()) {
      insist(its !== type || seq > until || this.fields.has(seq), 'log', `missing ${type}`);
    }
    return this.some(type);
  }

  hashAt(seq: number): string | undefined {
    return this.headers.get(seq)?.hash;
  }

  /** Whether a key of `person`, certified and not revoked when entry `at` was written, signed. */
  async signedBy(
    person: string,
    statement: Json & { device: string },
    signature: string,
    at: number,
  ) {
    const before = ({ seq, key_id }: Entry<'device-key-revoked'>) =>
      seq < at && key_id === statement.device;
    const certified = this.some('device-certified').find(
      (one) => before(one) && one.person === person,
    );
    if (!certified || this.all('device-key-revoked', at).some(before)) return false;
    return (await verifier(certified.spki)).verify(statement, signature);
  }
}

/** From entry 1 to the last one seen. After a reload the earlier ones are fetched once. */
async function verifiedHeaders(live: Live): Promise<Map<number, EventHeader>> {
  requireIntactLog(live);
  const { log, seen, session, view } = live;
  // While the socket is down the view comes by HTTP, ahead of the headers: no cause for alarm.
  if (!log || !seen || !view || seen.seq < view.head.seq) throw connectionError('network');
  const upToSeen = () => new Map([...log.passed].filter(([seq]) => seq <= seen.seq));
  if (upToSeen().size < seen.seq) {
    const headers = (await get(`/api/sessions/${session}/chain`)).headers.slice(0, seen.seq);
    insist(
      headers.length === seen.seq && headers.every(({ seq }, at) => seq === at + 1),
      'log',
      'chain',
    );
    const chain = await verifyChain(session, null, headers);
    insist(chain.intact && chain.seen.hash === seen.hash, 'log', 'chain');
    for (const header of headers) log.passed.set(header.seq, header);
  }
  return upToSeen();
}

function payloadHash({ salt, body }: WholeEntry): Promise<string> {
  insist(/^[0-9a-f]{64}$/.test(salt), 'log', 'salt');
  const text = new TextEncoder().encode(body);
  const bytes = new Uint8Array(32 + text.length);
  bytes.set(salt.match(/../g)!.map((pair) => parseInt(pair, 16)));
  bytes.set(text, 32);
  return sha256(bytes);
}

/**
 * Fetches entries and checks them. The headers are taken first, so that the answer must hold
 * whatever they show; an entry that is newer than they are is passed over.
 */
export async function fetchChecked<Answer extends { entries: WholeEntry[] }>(
  live: Live,
  ask: () => Promise<Answer>,
): Promise<[Entries, Answer]> {
  const headers = await verifiedHeaders(live);
  const answer = await ask();
  const fields = new Map<number, object>();
  for (const line of answer.entries) {
    const header = headers.get(line.seq);
    if (!header) continue;
    insist(header.payload_hash === (await payloadHash(line)), 'log', 'entry');
    fields.set(line.seq, (JSON.parse(line.body) as { data: object }).data);
  }
  return [new Entries(headers, fields), answer];
}
