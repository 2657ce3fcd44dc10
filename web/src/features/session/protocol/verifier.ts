/** Checks the signatures of installations. */
import { canonicalBytes, fromBase64url, sha256, type Json } from '$lib/api/canonical';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256' } as const;
const SIGNING = { name: 'ECDSA', hash: 'SHA-256' } as const;

/** Checks signatures of one key. */
export interface Verifier {
  readonly keyId: string;
  verify(statement: Json, signature: string): Promise<boolean>;
}

/** Throws for what is no P-256 key. */
export async function verifier(spki: string): Promise<Verifier> {
  const bytes = fromBase64url(spki);
  const key = await crypto.subtle.importKey('spki', bytes, ALGORITHM, false, ['verify']);
  return {
    keyId: (await sha256(bytes)).slice(0, 16),
    async verify(statement, signature) {
      try {
        const raw = fromBase64url(signature);
        return await crypto.subtle.verify(SIGNING, key, raw, canonicalBytes(statement));
      } catch {
        return false;
      }
    },
  };
}
