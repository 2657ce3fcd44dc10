/**
 * Signature verification for the Python verifier, which cannot await Web Crypto. All bytes are in
 * hex.
 */
import { p256, p384, p521 } from '@noble/curves/nist.js';
import { hexToBytes } from '@noble/curves/utils.js';

const CURVES = { secp256r1: p256, secp384r1: p384, secp521r1: p521 };
const bytes = (hex: string) => new Uint8Array(hexToBytes(hex));

function orElse<T>(work: () => T, otherwise: T): T {
  try {
    return work();
  } catch {
    return otherwise;
  }
}

export const point = (point: string) => orElse(() => p256.Point.fromHex(point).toHex(false), '');

export function ecdsa(
  curve: keyof typeof CURVES,
  format: 'compact' | 'der',
  signature: string,
  digest: string,
  point: string,
): boolean {
  const how = { prehash: false, lowS: false, format };
  return orElse(
    () => CURVES[curve].verify(bytes(signature), bytes(digest), bytes(point), how),
    false,
  );
}

type Answer = 'holds' | 'fails' | 'unsupported';
const answers = new Map<string, Answer>();
const presumed = new Set<string>();

/** WebCrypto answers only later. Until then the signature is presumed good: see `confirmed`. */
export function byBrowser(question: string): Answer {
  if (!answers.has(question)) presumed.add(question);
  return answers.get(question) ?? 'holds';
}

async function ask(question: string): Promise<Answer> {
  const { algorithm, spki, signature, data } = JSON.parse(question);
  const key = await crypto.subtle.importKey('spki', bytes(spki), algorithm, false, ['verify']);
  return (await crypto.subtle.verify(algorithm, key, bytes(signature), bytes(data)))
    ? 'holds'
    : 'fails';
}

/** The result of a run that presumed nothing false. After any other, `forget` and run again. */
export async function confirmed<T>(run: () => T, forget: () => void): Promise<T> {
  for (;;) {
    const result = run();
    const asked = [...presumed];
    for (const one of asked) answers.set(one, await ask(one).catch(() => 'unsupported' as const));
    presumed.clear();
    if (asked.every((one) => answers.get(one) === 'holds')) return result;
    forget();
  }
}
