import { describe, expect, test, vi } from 'vitest';
import type { EventHeader, Head, Installation, KeyAcceptance } from '../src/lib/api/types';
import {
  confirmKeyChange,
  pendingKeyChange,
} from '../src/features/session/protocol/key-acceptance';
import { base64url, canonicalBytes, statementHash, type Json } from '../src/lib/api/canonical';
import { faultTitle } from '../src/features/session/protocol/fault';
import { PLACE, pin, repin, trusted } from '../src/features/session/protocol/pins';
import * as storage from '../src/features/session/protocol/storage';
import type { Rotation } from '../src/features/session/protocol/key-rotation';
import { verifier } from '../src/features/session/protocol/verifier';
import {
  LogVerifier,
  createLogVerifier as pinnedWatch,
} from '../src/features/session/protocol/log-verifier';

const SESSION = 's1';
const TIME = '2026-12-03T12:30:00.000Z';

/** A key of an installation: real signatures, as the server makes them. */
async function signer() {
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256' };
  const pair = await crypto.subtle.generateKey(algorithm, false, ['sign', 'verify']);
  const spki = base64url(await crypto.subtle.exportKey('spki', pair.publicKey));
  const sign = async (statement: Json) =>
    base64url(
      await crypto.subtle.sign(
        { name: 'ECDSA', hash: 'SHA-256' },
        pair.privateKey,
        canonicalBytes(statement),
      ),
    );
  return { spki, sign, check: await verifier(spki) };
}
type Signer = Awaited<ReturnType<typeof signer>>;

/** One change of key, as `chibo rotate-key` writes it. */
async function change(former: Signer, next: Signer, installation = 'i1'): Promise<Rotation> {
  const told = { installation, former: former.spki, spki: next.spki, time: TIME };
  const said = { purpose: 'key-rotation', ...told };
  return { ...told, signature: await former.sign(said), proof: await next.sign(said) };
}

async function log(length: number, actor = 'p01', from: EventHeader[] = []) {
  const headers = [...from];
  while (headers.length < length) {
    const covered = {
      seq: headers.length + 1,
      prev: headers.at(-1)?.hash ?? '0'.repeat(64),
      type: 'connected',
      time: TIME,
      actor,
      payload_hash: 'ab'.repeat(32),
    };
    headers.push({ ...covered, hash: await statementHash({ session: SESSION, ...covered }) });
  }
  return headers;
}

async function headOf(headers: EventHeader[], by: Signer, session = SESSION): Promise<Head> {
  const { seq, hash } = headers.at(-1)!;
  const signature = await by.sign({ session, seq, hash, time: TIME });
  // Pydantic writes microseconds; what was signed has milliseconds.
  return { seq, hash, time: '2026-12-03T12:30:00Z', key_id: by.check.keyId, signature };
}

const none = async () => [];

const countersigned = async (header: EventHeader, by: Signer) => {
  const said = { seq: header.seq, head: header.hash, received_at: TIME };
  const signature = await by.sign({ purpose: 'countersignature', session: SESSION, ...said });
  return { ...said, key_id: by.check.keyId, signature };
};

async function verifying(length = 4) {
  const [seal, committee] = await Promise.all([signer(), signer()]);
  const headers = await log(length);
  const watch = new LogVerifier(SESSION, null, seal.check, [committee.check], async () => []);
  await watch.headers(headers, none);
  await watch.head(await headOf(headers, seal));
  expect(watch.broken).toBeNull();
  return { watch, seal, committee, headers };
}

describe('heads', () => {
  test('a signed head that extends the last is taken', async () => {
    const { watch, seal, headers } = await verifying();
    const more = await log(6, 'p02', headers);
    await watch.headers(more.slice(4), none);
    await watch.head(await headOf(more, seal));
    expect(watch.broken).toBeNull();
    expect(watch.seen).toEqual({ seq: 6, hash: more[5]!.hash });
  });

  test('a head signed by another key is named as such', async () => {
    const { watch, headers } = await verifying();
    await watch.head(await headOf(headers, await signer()));
    expect(watch.broken).toEqual({ intact: false, at: 4, why: 'key' });
  });

  test('a forged signature under the right key id is found', async () => {
    const { watch, seal, headers } = await verifying();
    const forged = await headOf(headers, await signer());
    await watch.head({ ...forged, key_id: seal.check.keyId });
    expect(watch.broken).toEqual({ intact: false, at: 4, why: 'signature' });
    expect(faultTitle(watch.broken!)).toContain('Chữ ký của hệ thống');
  });

  test('a head of another session, or of another time, is not this head', async () => {
    for (const change of [
      async (head: Head) => ({ ...head, time: '2026-12-03T12:30:01Z' }),
      async (head: Head, seal: Signer, headers: EventHeader[]) => ({
        ...head,
        ...(await headOf(headers, seal, 's2')),
      }),
    ]) {
      const { watch, seal, headers } = await verifying();
      const more = await log(5, 'p01', headers);
      await watch.headers(more, none);
      await watch.head(await change(await headOf(more, seal), seal, more));
      expect(watch.broken?.why).toBe('signature');
    }
  });

  test('a well-signed head of a rewritten history is found: the key alone is not enough', async () => {
    const { watch, seal } = await verifying();
    const rewritten = await log(6, 'p09');
    await watch.headers(rewritten.slice(4), async () => rewritten);
    await watch.head(await headOf(rewritten, seal));
    expect(watch.broken).toEqual({ intact: false, at: 4, why: 'changed' });
    expect(faultTitle(watch.broken!)).toMatch(/^Nhật ký buổi họp không khớp/);
  });

  test('a signed head without its lines, or beside other lines, is found', async () => {
    const one = await verifying();
    await one.watch.head(await headOf(await log(6, 'p09'), one.seal));
    expect(one.watch.broken?.why).toBe('unlinked');
    const two = await verifying();
    await two.watch.head(await headOf(await log(4, 'p09'), two.seal));
    expect(two.watch.broken).toEqual({ intact: false, at: 4, why: 'changed' });
  });

  test('what failed once stays failed', async () => {
    const { watch, seal, headers } = await verifying();
    await watch.head(await headOf(headers, await signer()));
    await watch.head(await headOf(headers, seal));
    expect(watch.broken?.why).toBe('key');
  });
});

describe('answers', () => {
  const answer = async (header: EventHeader, subject: string, by: Signer) => ({
    seq: header.seq,
    hash: header.hash,
    time: '2026-12-03T12:30:00Z',
    key_id: by.check.keyId,
    subject,
    signature: await by.sign({
      purpose: 'ack',
      session: SESSION,
      seq: header.seq,
      hash: header.hash,
      time: TIME,
      subject,
    }),
  });

  test('a signed answer for a line to come is held to it', async () => {
    const { watch, seal, headers } = await verifying();
    const promised = (await log(5, 'p01', headers))[4]!;
    expect(await watch.answered(await answer(promised, 'c1', seal), 'c1')).toBe(true);
    await watch.headers(await log(5, 'p09', headers), none);
    expect(watch.broken).toEqual({ intact: false, at: 5, why: 'answer' });
  });

  test('for another act, by another key or for a line that is not in the log it is none', async () => {
    for (const wrong of ['subject', 'key', 'line']) {
      const { watch, seal, headers } = await verifying();
      const by = wrong === 'key' ? await signer() : seal;
      const line = wrong === 'line' ? (await log(4, 'p09'))[3]! : headers[3]!;
      const ack = await answer(line, wrong === 'subject' ? 'c2' : 'c1', by);
      expect(await watch.answered({ ...ack, key_id: seal.check.keyId }, 'c1')).toBe(false);
      expect(watch.broken?.why).toBe('answer');
    }
  });
});

describe('countersignatures', () => {
  test('the upper committee has signed this very line', async () => {
    const { watch, committee, headers } = await verifying();
    await watch.countersigned(null);
    await watch.countersigned(await countersigned(headers[2]!, committee));
    expect(watch.broken).toBeNull();
  });

  test('the committee may change its key while the session runs, if the old one signs', async () => {
    const { committee, headers, seal } = await verifying();
    const [next, stranger] = await Promise.all([signer(), signer()]);
    let asked = 0;
    const renewed = async () => {
      asked++;
      return [next.check, committee.check];
    };
    const watch = new LogVerifier(SESSION, null, seal.check, [committee.check], renewed);
    await watch.headers(headers, none);
    await watch.countersigned(await countersigned(headers[1]!, committee));
    expect(asked).toBe(0);
    await watch.countersigned(await countersigned(headers[2]!, next));
    await watch.countersigned(await countersigned(headers[1]!, committee));
    expect([watch.broken, asked]).toEqual([null, 1]);
    await watch.countersigned(await countersigned(headers[3]!, stranger));
    expect(watch.broken).toEqual({ intact: false, at: 4, why: 'witness' });
  });

  test('a forged one, or one over another history, is found', async () => {
    const one = await verifying();
    await one.watch.countersigned(await countersigned(one.headers[2]!, await signer()));
    expect(one.watch.broken).toEqual({ intact: false, at: 3, why: 'witness' });
    const two = await verifying();
    await two.watch.countersigned(await countersigned((await log(4, 'p09'))[2]!, two.committee));
    expect(two.watch.broken?.why).toBe('witness');
  });
});

describe('pinned keys', () => {
  const key = (spki: string, ...rotations: Rotation[]) => ({
    ...{ key_id: '', spki, rotations },
    acceptances: [],
  });
  const told = (id: string, seal: string, more: Partial<Installation> = {}) =>
    ({ id, demo: false, seal: key(seal), witness: null, ...more }) as Installation;

  test('the first keys stay, whatever the server says later', async () => {
    const first = await trusted(undefined, told('i1', 'A'));
    expect((await trusted(first, told('i1', 'B'))).seal).toBe('A');
    expect((await trusted(first, told('i2', 'B'))).seal).toBe('A');
    const met = await trusted(first, told('i1', 'A', { witness: key('W') }));
    expect(met.witness).toBe('W');
    expect((await trusted(met, told('i1', 'A', { witness: key('X') }))).witness).toBe('W');
  });

  test('keys that passed to others by their own signature are followed, others are not', async () => {
    const [one, two, three, committee, after] = await Promise.all([1, 2, 3, 4, 5].map(signer));
    const first = await trusted(
      undefined,
      told('i1', one!.spki, { witness: key(committee!.spki) }),
    );
    const changes = [await change(two!, three!), await change(one!, two!)];
    const witness = key(after!.spki, await change(committee!, after!, 'upper'));
    const lawful = told('i1', '', { seal: key(three!.spki, ...changes), witness });
    expect(await trusted(first, lawful)).toMatchObject({ seal: three!.spki, witness: after!.spki });
    const good = await change(one!, three!);
    for (const forged of [
      { ...good, signature: good.proof },
      { ...good, proof: good.signature },
      { ...good, time: '2026-12-04T12:30:00.000Z' },
      await change(one!, three!, 'i2'),
      { ...(await change(two!, three!)), former: one!.spki },
    ]) {
      const seal = key(three!.spki, forged);
      expect((await trusted(first, told('i1', '', { seal }))).seal).toBe(one!.spki);
    }
    const around = [await change(one!, two!), await change(two!, one!)];
    const ended = await trusted(first, told('i1', '', { seal: key(two!.spki, ...around) }));
    expect(ended.seal).toBe(two!.spki);
  });

  test('only a demo begun anew may forget', async () => {
    const demo = await trusted(undefined, told('i1', 'A', { demo: true }));
    expect((await trusted(demo, told('i2', 'B', { demo: true }))).seal).toBe('B');
    expect((await trusted(demo, told('i1', 'B', { demo: true }))).seal).toBe('A');
    const real = await trusted(undefined, told('i1', 'A'));
    expect((await trusted(real, told('i2', 'B', { demo: true }))).seal).toBe('A');
  });
});

/** The installation's word that an administrator took that key by its fingerprint. */
async function acceptance(former: Signer, next: Signer, seal: Signer): Promise<KeyAcceptance> {
  const told = { installation: 'upper', former: former.spki, spki: next.spki, time: TIME };
  const said = { ...told, by: 'Hà Văn Tám' };
  const signature = await seal.sign({ purpose: 'key-acceptance', ...said });
  return { ...said, key_id: seal.check.keyId, signature };
}

describe('a key that was taken by its fingerprint', () => {
  const told = (
    seal: Signer,
    witness: Signer,
    acceptances: KeyAcceptance[],
    rotations: Rotation[] = [],
  ) =>
    ({
      ...{ id: 'i1', demo: false },
      seal: { key_id: seal.check.keyId, spki: seal.spki, rotations: [], acceptances: [] },
      witness: { key_id: witness.check.keyId, spki: witness.spki, rotations, acceptances },
    }) as unknown as Installation;
  const pins = (seal: Signer, witness: Signer) => ({
    ...{ installation: 'i1', demo: false },
    ...{ seal: seal.spki, witness: witness.spki },
  });

  test('is shown to its owner with who took it, neither forged nor believed', async () => {
    const { watch: first, seal, committee, headers } = await verifying();
    const next = await signer();
    const word = await acceptance(committee, next, seal);
    const found = await pendingKeyChange(pins(seal, committee), told(seal, next, [word]));
    expect(found?.word?.by).toBe('Hà Văn Tám');
    const known = [committee.check];
    const watch = new LogVerifier(
      SESSION,
      first.seen,
      seal.check,
      known,
      async () => known,
      async () => found,
    );
    await watch.headers(headers, none);
    await watch.countersigned(await countersigned(headers[2]!, next));
    expect(watch.broken).toBeNull();
    expect(watch.awaiting?.word).toEqual(word);
    const forged = await countersigned(headers[3]!, await signer());
    await watch.countersigned({ ...forged, key_id: next.check.keyId });
    expect(watch.broken?.why).toBe('witness');
  });

  test('replaces the known one only when its owner confirms, and what that signed stands', async () => {
    const [seal, one, two] = await Promise.all([1, 2, 3].map(signer));
    const word = await acceptance(one!, two!, seal!);
    await pin(told(seal!, one!, []));
    const now = told(seal!, two!, [word]);
    expect((await pin(now)).witness).toBe(one!.spki);
    await repin(two!.spki);
    expect(await pin(now)).toMatchObject({ witness: two!.spki, former: [one!.spki] });
    const headers = await log(2);
    const watch = await pinnedWatch(SESSION, null, now);
    await watch.headers(headers, none);
    await watch.countersigned(await countersigned(headers[0]!, one!));
    await watch.countersigned(await countersigned(headers[1]!, two!));
    expect([watch.broken, watch.awaiting]).toEqual([null, null]);
  });

  test('of another committee is confirmed once, and each session is held to its own', async () => {
    const [seal, former, next, stranger] = await Promise.all([1, 2, 3, 4].map(signer));
    await storage.write('pins', PLACE, pins(seal!, former!));
    const headers = await log(2);
    const verify = async (own: Signer, other: Signer, by = own) => {
      const several = { witness_count: 2, other_witnesses: [other.check.keyId] };
      const announced = { ...told(seal!, own, []), ...several, witness_name: 'Đảng ủy xã Đồi' };
      vi.stubGlobal('fetch', async () => Response.json(announced));
      const watch = await pinnedWatch(SESSION, null, { ...told(seal!, next!, []), ...several });
      await watch.headers(headers, none);
      await watch.countersigned(await countersigned(headers[1]!, by));
      return watch;
    };
    expect((await verify(stranger!, next!)).broken?.why).toBe('witness');
    const moved = await verify(next!, former!);
    expect([moved.broken, moved.awaiting?.committee]).toEqual([null, 'Đảng ủy xã Đồi']);
    expect(await moved.committee(next!.check.keyId)).toBeUndefined();
    await confirmKeyChange(moved.awaiting!, SESSION);
    for (const [own, other] of [
      [next!, former!],
      [former!, next!],
    ] as const) {
      const watch = await verify(own, other);
      expect([watch.broken, watch.awaiting]).toEqual([null, null]);
      expect(await watch.committee(own.check.keyId)).toBeDefined();
      expect((await verify(own, other, other)).broken?.why).toBe('witness');
    }
    vi.unstubAllGlobals();
  });

  test('is one that our own installation signed for, from the key that is known', async () => {
    const [seal, one, two, three, other] = await Promise.all([1, 2, 3, 4, 5].map(signer));
    const word = await acceptance(one!, two!, seal!);
    const known = pins(seal!, one!);
    for (const forged of [
      { ...word, by: 'Khác' },
      { ...word, time: '2026-12-04T12:30:00.000Z' },
      await acceptance(one!, two!, other!),
      { ...(await acceptance(one!, two!, other!)), key_id: seal!.check.keyId },
      await acceptance(other!, two!, seal!),
    ]) {
      expect(await pendingKeyChange(known, told(seal!, two!, [forged]))).toBeNull();
    }
    expect(await pendingKeyChange(pins(seal!, two!), told(seal!, two!, [word]))).toBeNull();
    const later = await change(two!, three!, 'upper');
    const on = await pendingKeyChange(known, told(seal!, three!, [word], [later]));
    expect(on?.keys.map((key) => key.keyId)).toEqual([two!.check.keyId, three!.check.keyId]);
    // What the committee reads out is the key that it signs by now.
    expect([on?.word?.spki, on?.spki]).toEqual([two!.spki, three!.spki]);
    // Without a word for it, an unsigned key stays what it was: a stranger's.
    expect(await pendingKeyChange(known, told(seal!, two!, []))).toBeNull();
  });
});
