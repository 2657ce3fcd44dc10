/** A short log that is really chained and signed, for pages that check one. Its keys are public. */
import { createHash } from 'node:crypto';
import { p256 } from '@noble/curves/nist.js';
import { canonical, type Json } from '../src/lib/api/canonical.ts';

/** What precedes a P-256 point in a SubjectPublicKeyInfo. */
const SPKI = Buffer.from('3059301306072a8648ce3d020106082a8648ce3d030107034200', 'hex');

export const sha256 = (data: string | Uint8Array) =>
  createHash('sha256').update(data).digest('hex');

/** The same key for the same name, so that a browser's pins outlast a restart. */
export function signer(name: string) {
  const secret = Buffer.from(sha256(name), 'hex');
  const spki = Buffer.concat([SPKI, p256.getPublicKey(secret, false)]);
  return {
    key: { key_id: sha256(spki).slice(0, 16), spki: spki.toString('base64url') },
    sign: (statement: Json) =>
      Buffer.from(p256.sign(Buffer.from(canonical(statement)), secret)).toString('base64url'),
  };
}

export function signedLog(session: string, when: string, events: [type: string, data: object][]) {
  const time = new Date(when).toISOString();
  const salt = '0'.repeat(64);
  let prev = salt;
  const entries = events.map(([type, data], index) => {
    const body = JSON.stringify({ data });
    const payload_hash = sha256(Buffer.concat([Buffer.from(salt, 'hex'), Buffer.from(body)]));
    const header = { seq: index + 1, prev, type, time, actor: 'system', payload_hash };
    prev = sha256(canonical({ session, ...header }));
    return { ...header, hash: prev, salt, body };
  });
  const { key, sign } = signer('cell');
  const end = { seq: entries.length, hash: prev, time };
  return { entries, head: { ...end, key_id: key.key_id, signature: sign({ session, ...end }) } };
}
