/** Signed and encrypted messages between the board's phones, which the server passes on. */
import { bytesToHex, hexToBytes } from '@noble/curves/utils.js';
import {
  G,
  Invalid,
  demand,
  digest,
  power,
  randomScalar,
  readPoint,
  writePoint,
  type Point,
  type Random,
} from './group';
import { checkSignature, sign, type Signed } from './proofs';

const ALGORITHM = 'AES-GCM';

async function cipher(use: 'encrypt' | 'decrypt', shared: Point, alpha: string, data: Uint8Array) {
  const bytes = digest(`key|${writePoint(shared)}`);
  const key = await crypto.subtle.importKey('raw', new Uint8Array(bytes), ALGORITHM, false, [use]);
  const iv = new Uint8Array(digest(`iv|${alpha}`));
  const done = await crypto.subtle[use]({ name: ALGORITHM, iv }, key, new Uint8Array(data));
  return new Uint8Array(done);
}

export async function send(
  signing: bigint,
  recipient: Point,
  message: string,
  random: Random,
): Promise<string> {
  const addressed = JSON.stringify({ recipient: writePoint(recipient), message });
  const plain = new TextEncoder().encode(JSON.stringify(sign(signing, addressed, random)));
  const r = randomScalar(random);
  const shared = power(G, randomScalar(random));
  const alpha = writePoint(power(G, r));
  return JSON.stringify({
    algorithm: ALGORITHM,
    alpha,
    beta: writePoint(power(recipient, r).add(shared)),
    data: bytesToHex(await cipher('encrypt', shared, alpha, plain)),
  });
}

export async function receive(decryption: bigint, sender: Point, text: string): Promise<string> {
  const sent = JSON.parse(text) as Record<'algorithm' | 'alpha' | 'beta' | 'data', string>;
  demand(sent.algorithm === ALGORITHM, 'algorithm');
  const shared = readPoint(sent.beta).subtract(power(readPoint(sent.alpha), decryption));
  const plain = await cipher('decrypt', shared, sent.alpha, hexToBytes(sent.data)).catch(() => {
    throw new Invalid('message');
  });
  const signed = JSON.parse(new TextDecoder().decode(plain)) as Signed;
  checkSignature(sender, signed.message, signed.signature);
  const { recipient, message } = JSON.parse(signed.message) as Record<string, string>;
  demand(recipient === writePoint(power(G, decryption)) && message, 'recipient');
  return message;
}
